// What a cheap tablet on a poor link needs, in a real browser against real nodes.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { accessible, fits, listKeptKeys, shot, sizes, tablet } from './browser.js'
import { enter, fr, password, seated, until, world } from './world.js'

test('the sign-in can be used before the scripts are here, and keeps what is typed', async () => {
  let go
  const scripts = new Promise((ok) => (go = ok))
  const { page, context, wrong } = await tablet(world.browser, world.url, {
    first: (page) => page.route(/\.js$/, async (route) => {
      await scripts
      await route.continue()
    }),
  })
  await page.getByLabel(fr.login, { exact: true }).fill('awa.di')
  await accessible(page, 'before the scripts')
  await shot(page, 'early')
  assert.equal(await page.getByRole('button').isDisabled(), true)
  go()
  await page.getByRole('button', { name: fr.signin, exact: true }).waitFor()
  assert.equal(await page.getByLabel(fr.login, { exact: true }).inputValue(), 'awa.di')
  await page.keyboard.type('op')
  assert.equal(await page.getByLabel(fr.login, { exact: true }).inputValue(), 'awa.diop', 'the focus is where it was')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('scripts, a style and a sign-in that a change of network broke off come by themselves, a screen at a touch', async () => {
  // Scripts are named by their hashes, so that of the entries is found by the order that it asks for.
  const assets = new URL('../../pages/app/assets/', import.meta.url)
  const screen = new RegExp(readdirSync(assets).find((file) => readFileSync(new URL(file, assets)).includes('-updated_at')))
  // What the page is left without, one after the other: it has to be opened anew.
  const losses = [/\/index-.*\.js$/, /\.css$/, screen, screen] // a screen is asked for twice: beforehand, and to run it
  const { page, context } = await tablet(world.browser, world.url, {
    viewport: sizes.desktop,
    first: (page) => page.route('**/assets/*', (route) => {
      if (!losses[0]?.test(route.request().url())) return route.continue()
      losses.shift()
      return route.abort('connectionreset')
    }),
  })
  let signs = 0
  await page.route('**/v1/sessions', (route) => (signs++ ? route.continue() : route.abort('connectionreset')))
  await enter(page, 'fatou.sarr', fr, 'administrator')
  await page.getByRole('navigation').getByRole('link', { name: 'Personnes', exact: true }).click()
  await page.getByText('Cette partie n’a pas pu être chargée').waitFor()
  await page.getByRole('button', { name: 'Réessayer' }).click()
  await page.getByRole('link', { name: 'Nouvelle fiche' }).waitFor()
  assert.deepEqual(losses, [])
  await context.close()
})

test('a page that was open while its node got another release comes to its screens', async () => {
  // The page of the earlier one has other names for its files, and the node none of what it loads later.
  let earlier = true
  const { page, context } = await tablet(world.browser, world.url, {
    viewport: sizes.desktop,
    first: async (page) => {
      let all
      // Somebody keeps touching the screen, so that it does not reload by itself.
      await page.addInitScript(() => setInterval(() => dispatchEvent(new Event('pointerdown')), 200))
      await page.route(`${world.url}/`, async (route) => {
        if (all) {
          earlier = route.request().resourceType() !== 'document'
          return route.continue()
        }
        const response = await route.fetch()
        all = await response.text()
        return route.fulfill({ response, body: all.replace(/\/index-[^"]+\.js/, '/earlier.js') })
      })
      await page.route('**/assets/*.js', async (route) => {
        const { pathname } = new URL(route.request().url())
        if (pathname === '/assets/earlier.js') return route.fulfill({ response: await route.fetch({ url: world.url + /\/assets\/index-[^"]+\.js/.exec(all)[0] }) })
        return earlier && !all.includes(pathname) ? route.fulfill({ status: 404 }) : route.continue()
      })
    },
  })
  await enter(page, 'fatou.sarr', fr, 'administrator')
  await page.getByRole('navigation').getByRole('link', { name: 'Personnes', exact: true }).click()
  await page.getByRole('button', { name: 'Recharger' }).click()
  await page.getByRole('link', { name: 'Nouvelle fiche' }).waitFor()
  await context.close()
})

test('a first visit at 400 kbit/s and 400 ms', async () => {
  const { page, context } = await tablet(world.browser, world.url, {
    first: async (page) => {
      const wire = await page.context().newCDPSession(page)
      await wire.send('Network.enable')
      await wire.send('Network.emulateNetworkConditions', { offline: false, latency: 400, downloadThroughput: 50_000, uploadThroughput: 50_000 })
    },
  })
  await page.getByRole('button', { name: fr.signin, exact: true }).waitFor()
  // For people to read: a clock on a busy machine proves nothing. The bytes are held to the budget in words.test.js.
  const paint = await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0].startTime)
  console.log(`# first paint after ${Math.round(paint)} ms, sign-in ready after ${Math.round(await page.evaluate(() => performance.now()))} ms`)
  await context.close()
})

test('the console opens while its node is away, and keeps nothing about anybody', async () => {
  const { page, context } = await seated('awa.diop', { serviceWorkers: 'allow' })
  const kept = () => page.evaluate(async () => {
    const all = []
    for (const name of await caches.keys()) for (const r of await (await caches.open(name)).keys()) all.push(new URL(r.url).pathname)
    return all
  })
  await until(async () => (await kept()).includes('/'), 'the page is not kept')
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  await page.getByLabel('Nom et prénoms').press('Enter')
  await page.getByRole('heading', { name: fr.more }).waitFor()
  await world.cluster.stop(0)
  await page.reload()
  await page.getByText('Poste injoignable depuis').waitFor()
  await accessible(page, 'opened without a node')
  await shot(page, 'opened-without-node')
  await world.cluster.run(0)
  await page.getByRole('heading', { name: fr.form }).waitFor()

  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: 'Se déconnecter' }).click()
  await page.getByRole('heading', { name: fr.title }).waitFor()
  assert.deepEqual((await kept()).filter((path) => !/^\/(assets\/.*|icon\.svg)?$/.test(path)), [])
  const rest = await page.evaluate(async () => ({ session: sessionStorage.length, databases: (await indexedDB.databases()).length }))
  assert.deepEqual({ local: await listKeptKeys(page), ...rest }, { local: ['lang', 'nodes'], session: 0, databases: 0 })
  assert.deepEqual(await context.cookies(), [])
  await enter(page, 'moussa')
  assert.equal(await page.getByLabel('Nom et prénoms').inputValue(), '', 'the next officer begins with nothing')
  await context.close()
})

test('an answer that is late does not sign out whoever has just signed in', async () => {
  const { page, context } = await seated('awa.diop')
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: 'Se déconnecter' }).click()
  await page.getByRole('heading', { name: fr.title }).waitFor()
  // Asked before the sign-in, answered after it.
  let asked = 0
  let go
  const signedIn = new Promise((ok) => (go = ok))
  await page.route('**/v1/me', async (route) => {
    if (asked++) return route.continue()
    await signedIn
    await route.fulfill({ status: 401, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: '{"status":401,"code":"unauthenticated"}' })
  })
  await page.evaluate(() => dispatchEvent(new Event('online')))
  await until(() => asked, 'nobody asked')
  await enter(page, 'awa.diop')
  const late = page.waitForResponse((r) => r.url().endsWith('/v1/me') && r.status() === 401)
  go()
  await (await late).finished()
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  await page.getByLabel('Nom et prénoms').press('Enter')
  await page.getByRole('heading', { name: fr.more }).waitFor()
  await context.close()
})

test('nodes that choose a leader in the middle of a first sign-in cost nobody a second try', async () => {
  const { page, context } = await tablet(world.browser, world.url, { viewport: sizes.phone })
  // Of each request that a first sign-in makes one is answered as nodes do that have no leader, or lag behind.
  const late = { 'POST /v1/sessions': 'no_leader', 'PUT /v1/me/password': 'no_leader', 'GET /v1/me': 'index_not_reached' }
  const refused = []
  await page.route(/\/v1\/(sessions|me|me\/password)$/, (route) => {
    const of = `${route.request().method()} ${new URL(route.request().url()).pathname}`
    if (!late[of] || refused.includes(of)) return route.continue()
    refused.push(of)
    return route.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: JSON.stringify({ status: 503, code: late[of] }) })
  })
  await enter(page, 'khady')
  assert.deepEqual(refused.sort(), Object.keys(late).sort())
  await context.close()
})

test('a new password whose answer is lost is not lost itself', async () => {
  const { page, context } = await tablet(world.browser, world.url)
  let changed = 0
  await page.route('**/v1/me/password', async (route) => {
    if (changed++) return route.continue()
    await route.fetch()
    await route.abort()
  })
  await page.getByRole('button', { name: fr.signin, exact: true }).waitFor()
  await page.getByLabel(fr.login, { exact: true }).fill('ramata')
  await page.getByLabel(fr.password, { exact: true }).fill(await world.cluster.user('ramata'))
  await page.getByRole('button', { name: fr.signin, exact: true }).click()
  await page.getByLabel(fr.next, { exact: true }).fill(password)
  await page.getByLabel(fr.again, { exact: true }).fill(password)
  await page.getByRole('button', { name: fr.save }).click()
  await page.getByRole('heading', { name: fr.form }).waitFor()
  await context.close()
})

/** A JPEG as a phone writes it that was held upright: the pixels lie on their side, and Exif says so. */
async function photo(page, width, height) {
  const bytes = Buffer.from(await page.evaluate(async ([width, height]) => {
    const canvas = new OffscreenCanvas(width, height)
    const pen = canvas.getContext('2d')
    pen.fillStyle = '#e01010'
    pen.fillRect(0, 0, width / 2, height)
    pen.fillStyle = '#1010e0'
    pen.fillRect(width / 2, 0, width / 2, height)
    return [...new Uint8Array(await (await canvas.convertToBlob({ type: 'image/jpeg', quality: 1 })).arrayBuffer())]
  }, [width, height]))
  const exif = Buffer.from('ffe1002245786966000049492a00080000000100120103000100000006000000000000000000', 'hex')
  exif.writeUInt16BE(exif.length - 2, 2)
  return Buffer.concat([bytes.subarray(0, 2), exif, bytes.subarray(2)])
}

test('a photo is made small and upright before it is sent, without what the camera wrote beside it', async () => {
  // The driver does not see the files in a form: the page's own fetch notes what it is given.
  const { page, context, wrong } = await seated('awa.diop', { first: (page) => page.addInitScript(() => {
    const { fetch } = globalThis
    globalThis.fetch = async (request, ...more) => {
      if (request.url?.endsWith('/v1/match')) globalThis.sent = [...(await request.clone().formData()).values()].find((part) => part.type === 'image/jpeg')
      return fetch(request, ...more)
    }
  }) })
  await page.route('**/v1/match', (route) => route.fulfill({ status: 422, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: '{"status":422,"code":"no_face"}' }))
  await page.setInputFiles('input[type=file]', { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: await photo(page, 3000, 2000) })
  await page.getByRole('button', { name: fr.search, exact: true }).tap()
  await page.waitForFunction(() => globalThis.sent)
  const { bytes, ...got } = await page.evaluate(async () => {
    const picture = await createImageBitmap(globalThis.sent, { imageOrientation: 'none' })
    const pen = new OffscreenCanvas(picture.width, picture.height).getContext('2d')
    pen.drawImage(picture, 0, 0)
    const at = (y) => {
      const [red, , blue] = pen.getImageData(picture.width / 2, y, 1, 1).data
      return red > blue ? 'red' : 'blue'
    }
    return { width: picture.width, height: picture.height, top: at(20), bottom: at(picture.height - 20), bytes: [...new Uint8Array(await globalThis.sent.arrayBuffer())] }
  })
  assert.deepEqual(got, { width: 853, height: 1280, top: 'red', bottom: 'blue' })
  assert.ok(bytes.length < 150_000 && !Buffer.from(bytes).includes('Exif'), `${bytes.length} bytes`)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the main screens fit a phone, a tablet and a desktop, by day and by night', async () => {
  const { page, context, wrong } = await seated('fatou.sarr', { role: 'administrator' })
  const screens = await page.getByRole('navigation').getByRole('link').evaluateAll((all) => all.map((a) => a.getAttribute('href')))
  assert.ok(screens.length >= 10, `${screens.length} screens`)
  for (const at of screens) {
    await page.evaluate((at) => (location.hash = at), at)
    await page.locator(`nav a[href="${at}"][aria-current]`).waitFor()
    await page.locator('main h1').waitFor()
    await page.getByText('Lecture…').first().waitFor({ state: 'hidden' })
    for (const [size, viewport] of Object.entries(sizes)) {
      await page.setViewportSize(viewport)
      for (const colorScheme of ['light', 'dark']) {
        await page.emulateMedia({ colorScheme })
        await shot(page, `fit-${at.slice(2)}-${size}-${colorScheme}`)
      }
      const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
      assert.ok(over <= 0, `${at} is ${over} px too wide for a ${size}`)
    }
    await fits(page, at)
  }
  assert.deepEqual(wrong, [])
  await context.close()
})
