// The officer's way from the sign-in to a lead, in a real browser against real nodes.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { accessible, fits, shot, sizes, tablet } from './browser.js'
import { portraits } from './cluster.js'
import { expectUncovered } from './sizes.js'
import { enterZone, makeZone, scan } from './wedge.js'
import { en, enter, fr, held, liftEntry, password, pt, seated, world } from './world.js'

await world.cluster.ensureSecondNode()

/** Opens or closes all that a result folds away. */
const unfold = (page, open = true) => page.locator('.lead details').evaluateAll((all, open) => all.forEach((d) => (d.open = open)), open)

for (const [locale, login, words] of [['fr-SN', 'awa.diop', fr], ['en-GM', 'ebrima', en], ['pt-GW', 'quinta', pt]]) {
  test(`from the sign-in to a lead by camera in three taps, ${locale}`, async () => {
    const { page, context, wrong } = await tablet(world.browser, world.url, { locale })
    await page.getByRole('heading', { name: words.title }).waitFor()
    await accessible(page, 'sign-in')
    if (locale === 'fr-SN') await shot(page, 'signin')
    await enter(page, login, words)
    await accessible(page, 'form')
    await page.evaluate(() => {
      globalThis.taps = 0
      addEventListener('click', () => globalThis.taps++, true)
    })
    if (locale === 'fr-SN') await shot(page, 'form')
    await page.getByRole('button', { name: words.open }).tap()
    if (locale === 'fr-SN') {
      await page.getByText('Bien : prenez la photo.').waitFor()
      await accessible(page, 'camera')
      await shot(page, 'camera')
    }
    if (locale === 'en-GM') { // a tablet that takes its time with a photo
      await page.evaluate(() => {
        const { toBlob } = HTMLCanvasElement.prototype
        HTMLCanvasElement.prototype.toBlob = function (...args) { setTimeout(() => toBlob.apply(this, args), 2000) }
      })
    }
    await page.getByRole('button', { name: words.take }).tap()
    await page.getByRole('button', { name: words.search, exact: true }).tap()
    await page.getByRole('heading', { name: words.lead }).waitFor()
    assert.equal(await page.evaluate(() => globalThis.taps), 3)
    const text = await page.locator('main').innerText()
    assert.match(text, /Mamadou DIALLO/)
    await unfold(page)
    assert.match(await page.locator('.basis').innerText(), /\d s$/m, 'how long it took from the photo on')
    assert.match(text, words.notice)
    assert.doesNotMatch(await page.locator('main').innerText(), /%|\bmatch\b|correspondance|identifi(é|ed|cado)\b/i)
    await page.locator('img[src^="/v1/"]').waitFor() // the listed photo of the officer's own lead
    await accessible(page, 'lead, unfolded')
    await fits(page, 'lead, unfolded')
    await unfold(page, false)
    await accessible(page, 'lead')
    await shot(page, `lead-${locale.slice(0, 2)}`)
    await fits(page, 'lead')
    assert.deepEqual(wrong, [])
    await context.close()
  })
}

test('a lead by papers shows what agrees and what differs', async () => {
  const { id } = await world.cluster.entry({
    names: [{ kind: 'primary', full: 'Aïssatou SPECIMEN' }], births: [{ date: '1968-02-03' }], nationalities: ['GIN'], action: 'arrest',
    documents: [{ type: 'passport', number: 'U7704211', issuer: 'UTO' }], warnings: ['escape_risk'], offence: 'smuggling of migrants',
  })
  const { page, context } = await tablet(world.browser, world.url, { locale: 'en-GM', viewport: { width: 1180, height: 850 } })
  await enter(page, 'ebrima', en)
  await scan(page, `${makeZone('SPECIMEN<<ISATOU', 'U7704211', { born: '790621' }).join('\n')}\n`)
  await page.getByRole('row', { name: /nationality.*Differs/i }).waitFor()
  await page.getByRole('row', { name: /birth 21\/06\/1979 03\/02\/1968 11 years apart Differs/i }).waitFor()
  await page.locator('.card summary').click()
  await page.locator('.card .evidence .for', { hasText: 'document number' }).waitFor()
  await page.locator('.card .evidence .against', { hasText: 'birth' }).waitFor()
  await liftEntry(id)
  await context.close()
})

test('the camera says what to mend while it is aimed, and is no search', async () => {
  const { page, context, wrong, matches } = await seated('awa.diop')
  // A camera whose picture the test chooses: nobody, the portrait, the portrait in the dark.
  await page.evaluate(async (portrait) => {
    const face = await createImageBitmap(new Blob([Uint8Array.from(atob(portrait), (c) => c.charCodeAt(0))]))
    const canvas = Object.assign(document.createElement('canvas'), { width: 960, height: 1280 })
    const pen = canvas.getContext('2d')
    globalThis.scene = 'nobody'
    setInterval(() => {
      pen.filter = globalThis.scene === 'dark' ? 'brightness(0.12)' : 'none'
      pen.fillStyle = '#8a8f94'
      pen.fillRect(0, 0, 960, 1280)
      if (globalThis.scene !== 'nobody') pen.drawImage(face, 0, 130, 960, 960)
    }, 100)
    navigator.mediaDevices.getUserMedia = async () => canvas.captureStream(10)
    // The console gives up on late guidance and then asks ever more rarely. On a busy machine it must wait instead.
    AbortController.prototype.abort = () => {}
  }, await readFile(portraits[0], 'base64'))
  await page.getByRole('button', { name: fr.open }).tap()
  const said = page.locator('.finder [role=status]')
  await said.getByText('Aucun visage trouvé').waitFor()
  await accessible(page, 'camera with an instruction')
  await shot(page, 'camera-nobody')
  await page.evaluate(() => (globalThis.scene = 'face'))
  await said.getByText('Bien : prenez la photo.').waitFor()
  assert.equal(await said.innerText().then((text) => text.trim()), 'Bien\u202f: prenez la photo.')
  await accessible(page, 'camera, all well')
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.setViewportSize(sizes.tablet)
  await shot(page, 'camera-good-tablet-dark')
  await page.evaluate(() => (globalThis.scene = 'dark'))
  await said.getByText(/éclairez le visage|à la lumière|sous une lampe/).waitFor()
  await shot(page, 'camera-dark-tablet-dark')
  // By the page's own clock: what the driver hears of is late on a busy machine.
  const asked = await page.evaluate(() => performance.getEntriesByType('resource').filter((r) => r.name.endsWith('/v1/faces/quality')).map((r) => r.startTime))
  assert.ok(asked.length >= 3 && asked.slice(1).every((at, i) => at - asked[i] >= 900), `frames at ${asked} ms`)
  // A node that is busy gives no guidance, and the shutter works all the same.
  await page.route('**/v1/faces/quality', (r) => r.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'cache-control': 'no-store' }, body: '{"code":"overloaded"}' }))
  await said.getByText('De face, la tête entière').waitFor()
  await page.getByRole('button', { name: fr.take }).tap()
  await page.getByRole('img', { name: 'Photo du voyageur, prête' }).waitFor()
  assert.equal(matches(), 0)
  const log = JSON.stringify(await world.cluster.vigie('audit', 'list', '--limit', '500'))
  assert.match(log, /createSession/)
  assert.doesNotMatch(log, /judgePhoto/)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a camera that was touched twice is closed with the photo', async () => {
  const { page, context, wrong } = await seated('awa.diop', { first: (page) => page.addInitScript(() => {
    const { getUserMedia } = MediaDevices.prototype
    globalThis.films = []
    MediaDevices.prototype.getUserMedia = async function (how) {
      await new Promise((ok) => setTimeout(ok, 500)) // as a cheap tablet does
      const film = await getUserMedia.call(this, how)
      globalThis.films.push(...film.getTracks())
      return film
    }
  }) })
  await page.getByRole('button', { name: fr.open }).dblclick()
  await page.waitForFunction(() => globalThis.films.length === 2)
  await page.getByRole('button', { name: fr.take }).tap()
  await page.getByRole('img', { name: 'Photo du voyageur, prête' }).waitFor()
  assert.deepEqual(await page.evaluate(() => globalThis.films.map((one) => one.readyState)), ['ended', 'ended'])
  assert.deepEqual(wrong, [])
  await context.close()
})

const searching = (page) => page.getByRole('button', { name: fr.search, exact: true }).click()

test('a reader types the lines wherever the focus is; a misread one is put right', async () => {
  const { page, context, wrong } = await seated('awa.diop')
  await page.getByRole('heading', { name: fr.form }).click()
  // The reader took a 5 for an S.
  await scan(page, 'P<GINDIALLO<<MAMADOU<<<<<<<<<<<<<<<<<<<<<<<<\nO0001234S1GIN8405173M3001019<<<<<<<<<<<<<<<6')
  await page.getByText('À relire sur le document').waitFor()
  await expectUncovered(page, page.getByText('À relire sur le document'))
  await accessible(page, 'wrong check digits')
  await shot(page, 'zone')
  await page.getByRole('button', { name: 'Prendre cette lecture' }).first().click()
  await page.getByText('Tous les chiffres de contrôle sont justes.').waitFor()
  await page.locator('#zone').press('Enter')
  await page.getByRole('heading', { name: fr.lead }).waitFor()
  await page.getByText('Indices et détails').click()
  assert.match(await page.locator('main').innerText(), /Nom identique/)
  await page.getByRole('button', { name: 'Voyageur suivant' }).click()
  await page.getByRole('button', { name: 'Continuer quand même' }).click()
  assert.equal(await page.locator('#zone').inputValue(), '', 'the next traveller begins with nothing')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('no lead is worded as no clearance', async () => {
  const { page, context } = await seated('awa.diop', { colorScheme: 'dark' })
  await searching(page)
  await page.getByText('Il faut une photo').waitFor()
  await page.getByText('Contrôle à la frontière · Contrôle au bac').waitFor() // the post's own policy
  await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
  await page.getByLabel('Mois').fill('13')
  await page.getByLabel('Année').fill('1990')
  await page.getByText('Cette date n’existe pas').waitFor()
  await searching(page)
  await page.waitForFunction(() => document.activeElement?.id === 'year')
  await page.getByLabel('Mois').fill('')
  await page.getByLabel('Année').fill('2064')
  await page.keyboard.press('Enter')
  await page.getByText('Cette date de naissance est impossible').waitFor()
  await shot(page, 'birth-impossible')
  await page.getByLabel('Année').fill('1990')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  const text = await page.locator('main').innerText()
  assert.match(text, /Ce n’est pas un feu vert/)
  assert.match(text, /Non comparé.*visage/)
  const { items } = await world.cluster.vigie('audit', 'list', '--newest', '--limit', '100')
  assert.ok(items.some((e) => e.operation === 'match' && e.purpose === 'border_check' && e.reason === 'Contrôle au bac'))
  await accessible(page, 'no lead, dark')
  await shot(page, 'none-dark')
  await context.close()
})

test('several faces: the officer taps the traveller’s', async () => {
  const { page, context } = await seated('awa.diop')
  const pictures = await Promise.all([portraits[1], portraits[0]].map((p) => readFile(p, 'base64')))
  const two = await page.evaluate(async (pictures) => {
    const canvas = new OffscreenCanvas(1200, 600)
    for (const [i, p] of pictures.entries()) {
      const bytes = Uint8Array.from(atob(p), (c) => c.charCodeAt(0))
      canvas.getContext('2d').drawImage(await createImageBitmap(new Blob([bytes])), i * 600, 0, 600, 600)
    }
    return [...new Uint8Array(await (await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.9 })).arrayBuffer())]
  }, pictures)
  await page.setInputFiles('input[type=file]', { name: 'two.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(two) })
  await searching(page)
  await page.getByText('Plusieurs visages').waitFor()
  await expectUncovered(page, page.getByText('Plusieurs visages'))
  await accessible(page, 'several faces')
  await shot(page, 'faces')
  // The boxes come largest first: take the one on the right.
  const faces = await Promise.all((await page.locator('button.face').all()).map(async (f) => [f, (await f.boundingBox()).x]))
  await faces.sort((a, b) => b[1] - a[1])[0][0].tap()
  await page.getByRole('heading', { name: fr.lead }).waitFor()
  assert.match(await page.locator('.card').first().innerText(), /Mamadou DIALLO/)
  await context.close()
})

test('of two faces that are touched one after the other the last one is searched', async () => {
  const { page, context, wrong } = await seated('awa.diop')
  let go
  const later = new Promise((ok) => (go = ok))
  // A node that sees two faces, and knows the left one as somebody on the list.
  const box = (left) => ({ left, top: 20, right: left + 60, bottom: 80 })
  const chosen = (r) => r.url().endsWith('/v1/match') && /json/.test(r.headers()['content-type'])
  await page.route('**/v1/match', async (route) => {
    if (!chosen(route.request())) return route.fulfill({ status: 422, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: JSON.stringify({ status: 422, code: 'several_faces', boxes: [box(0), box(100)] }) })
    const { photos: [{ face }], ...rest } = route.request().postDataJSON()
    if (!face.left) await later
    await route.continue({ postData: JSON.stringify({ ...rest, names: [{ full: face.left ? 'Xavier Quintrell' : 'Mamadou Diallo' }] }) }).catch(() => {}) // the page may have given it up
  })
  await page.setInputFiles('input[type=file]', portraits[0])
  await searching(page)
  await page.getByText('Plusieurs visages').waitFor()
  const asked = page.waitForRequest(chosen)
  await page.locator('button.face').first().tap()
  await asked
  await page.locator('button.face').last().tap()
  go()
  await page.locator('#lead-title').waitFor()
  assert.match(await page.locator('#lead-title').innerText(), /Aucune piste/, 'the answer is to the other face')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the second line sees the two photos side by side', async () => {
  const { page, context, wrong } = await seated('chef', { role: 'supervisor', viewport: sizes.desktop, hasTouch: false })
  await page.setInputFiles('input[type=file]', portraits[0])
  await page.getByLabel('Nom et prénoms').fill('Mamadu Jallow')
  await page.getByLabel('Année').fill('1984')
  await searching(page)
  await page.getByRole('heading', { name: fr.lead }).waitFor()
  await page.waitForFunction(() => [...document.querySelectorAll('.pair img')].filter((i) => i.naturalWidth > 0).length >= 2)
  // From the photo to the lead, and the node's own part of it, which the first line is not told.
  await page.getByText('Listes, versions et réglage').click()
  const took = await page.locator('.basis').getByText(/ s, dont /).innerText()
  const [all, node] = took.match(/[\d,]+(?= s)/g).map((n) => Number(n.replace(',', '.')))
  assert.ok(node > 0 && all >= node, took)
  console.log(`# from the photo to the lead ${all} s, of which the node's stages took ${node} s`)
  await accessible(page, 'lead with photos')
  await page.evaluate(() => scrollTo(0, 0))
  await shot(page, 'lead-desktop')
  // A detail that is touched on one is enlarged on both.
  await page.locator('.frame').first().click({ position: { x: 100, y: 60 } })
  const seen = await page.locator('.frame .zoom').evaluateAll((all) => all.map((i) => i.style.transform))
  assert.match(seen[0], /scale\(2/)
  assert.equal(seen[0], seen[1])
  await page.getByRole('button', { name: 'Réduire les photos' }).click({ clickCount: 2 })
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.setViewportSize(sizes.tablet)
  await shot(page, 'lead-tablet-dark')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a node that is lost in mid-form costs nothing that was typed, and gets the search once', async () => {
  const { page, context, matches } = await seated('awa.diop', { viewport: sizes.tablet })
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  await world.cluster.stop(0)
  await searching(page)
  await page.getByText('La recherche partira d’elle-même').waitFor()
  await page.getByText('Poste injoignable depuis').waitFor()
  await accessible(page, 'node lost')
  await shot(page, 'lost-tablet')
  await world.cluster.run(0)
  await page.getByRole('heading', { name: fr.more }).waitFor()
  assert.equal(await page.locator('#name').inputValue(), 'Mamadou Diallo')
  assert.equal(matches(), 1)
  await context.close()
})

test('an answer stands beside the traveller it is about, and nobody else', async () => {
  const { page, context } = await seated('awa.diop', { viewport: sizes.desktop, hasTouch: false })
  const name = page.getByLabel('Nom et prénoms')
  const go = await held(page, '**/v1/match')
  const asked = page.waitForRequest('**/v1/match')
  await name.fill('Mamadou Diallo')
  await name.press('Enter')
  await asked
  await name.fill('Xavier Quintrell')
  await page.getByRole('button', { name: fr.search, exact: true }).waitFor()
  go()
  await name.press('Enter')
  const answer = page.getByRole('heading', { name: 'Aucune piste' })
  await answer.waitFor()
  assert.match(await page.locator('#searched').innerText(), /Xavier Quintrell/)
  await page.getByRole('button', { name: 'Corriger' }).click()
  await name.fill('Mamadou Diallo')
  assert.equal(await answer.count(), 0)
  await context.close()
})

test('what comes late of one traveller is not shown with the next', async () => {
  const { page, context, wrong } = await seated('awa.diop')
  const clear = () => page.getByRole('button', { name: 'Effacer' }).click()
  const lines = 'P<GINDIALLO<<MAMADOU<<<<<<<<<<<<<<<<<<<<<<<<\nO000123451GIN8405173M3001019<<<<<<<<<<<<<<<6'
  const read = page.getByText('Tous les chiffres de contrôle sont justes.')
  const go = await held(page, '**/v1/mrz')
  const asked = page.waitForRequest('**/v1/mrz')
  await enterZone(page, lines)
  await asked
  await clear()
  const late = page.waitForResponse('**/v1/mrz')
  go()
  await (await late).finished()
  await page.evaluate(() => new Promise((ok) => requestAnimationFrame(() => requestAnimationFrame(ok))))
  assert.equal(await read.count(), 0, 'the form is empty')
  await enterZone(page, lines) // the same document once more
  await read.waitFor()

  // A tablet that takes its time with a photo.
  await page.evaluate(() => {
    const { toBlob } = HTMLCanvasElement.prototype
    HTMLCanvasElement.prototype.toBlob = function (...args) { globalThis.make = () => toBlob.apply(this, args) }
    const { revokeObjectURL } = URL
    URL.revokeObjectURL = (url) => {
      globalThis.dropped = true
      revokeObjectURL(url)
    }
  })
  await page.setInputFiles('input[type=file]', portraits[0])
  await page.waitForFunction(() => globalThis.make)
  await clear()
  await page.evaluate(() => globalThis.make())
  await page.waitForFunction(() => globalThis.dropped)
  assert.equal(await page.locator('.picture').count(), 0)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('/docs shows the contract that the node serves', async () => {
  const { page, context, wrong } = await tablet(world.browser, `${world.url}/docs`, { viewport: sizes.desktop, hasTouch: false })
  await page.getByLabel('Find an operation').fill('readMrz')
  await page.getByText('Read a machine-readable zone without searching').click()
  assert.equal(await page.locator('details').count(), 1)
  assert.match(await page.locator('details').innerText(), /match\.run/)
  await accessible(page, 'docs')
  await shot(page, 'docs')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a screen that nobody touches locks itself', async () => {
  const { page, context } = await seated('awa.diop', { clock: true })
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  // The page's clock goes on by itself too: there are minutes left for a slow machine.
  await page.clock.runFor(2 * 60_000)
  assert.equal(await page.locator('#name').inputValue(), 'Mamadou Diallo')
  await page.clock.runFor(3 * 60_000 + 1000)
  await page.getByText('Personne n’a touché l’écran').waitFor()
  assert.equal(await page.getByText('Diallo').count(), 0)
  await context.close()
})

test('a tab is locked to whoever signs in on another one', async () => {
  const [one, other] = [await seated('awa.diop'), await seated('moussa')]
  await one.context.addCookies(await other.context.cookies()) // as tabs of one browser share them
  await one.page.evaluate(() => dispatchEvent(new Event('online')))
  await one.page.getByRole('heading', { name: 'Écran verrouillé' }).waitFor()
  await one.context.close()
  await other.context.close()
})

test('a locked screen opens by its own password alone, also at a post that is cut off, and the next officer signs in there', async () => {
  await (await seated('moussa')).context.close()
  const { page, context } = await seated('awa.diop')
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  const menu = async (item, to) => {
    await page.getByRole('button', { name: 'Menu' }).click()
    await accessible(page, 'menu')
    await page.getByRole('button', { name: item }).click()
    await page.getByRole('heading', { name: to }).waitFor()
  }
  const unlock = async (with_) => {
    await page.getByLabel(fr.password, { exact: true }).fill(with_)
    await page.getByRole('button', { name: 'Déverrouiller' }).click()
  }
  await world.cluster.stop(1)
  await page.getByText('Sans liaison depuis').waitFor()
  await shot(page, 'cut')
  await menu('Verrouiller l’écran', 'Écran verrouillé')
  await accessible(page, 'locked')
  assert.equal(await page.getByText('Diallo').count(), 0)
  await unlock('un autre mot de passe')
  await page.getByText('mot de passe incorrect').waitFor()
  await unlock(password)
  await searching(page)
  await page.getByRole('heading', { name: fr.more }).waitFor()

  // A browser that gives back a tab which it had closed or dropped gives back its marks too.
  await page.evaluate(() => sessionStorage.setItem('touched', String(Date.now() - 6 * 60_000)))
  await page.reload()
  await page.getByRole('heading', { name: 'Écran verrouillé' }).waitFor()
  await unlock(password)
  await page.locator('#name').fill('123')
  await page.getByRole('button', { name: fr.search, exact: true }).click()
  await page.getByText('Champ à corriger : Nom et prénoms.').waitFor()

  await menu('Se déconnecter', fr.title)
  await enter(page, 'moussa')
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  await searching(page)
  await page.getByRole('heading', { name: fr.more }).waitFor()
  await world.cluster.run(1)
  await context.close()
})

test('at a post that is cut off the next officer signs in where the last one left', async () => {
  await (await seated('moussa')).context.close() // who has a password by now
  const once = await world.cluster.user('coumba')
  const { page, context, wrong } = await seated('awa.diop')
  const leave = async () => {
    await page.getByRole('button', { name: 'Menu' }).click()
    await page.getByRole('button', { name: 'Se déconnecter' }).click()
  }
  await world.cluster.stop(1)
  await page.getByText('Sans liaison depuis').waitFor()
  // A node that ends no session now.
  await page.route('**/v1/sessions/current', (route) => route.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: JSON.stringify({ status: 503, code: 'no_leader' }) }), { times: 1 })
  await leave()
  await page.getByText('la session sera fermée au retour de la liaison').waitFor()
  await accessible(page, 'left at a post that is cut off')
  await page.getByRole('button', { name: 'Se connecter avec un autre compte' }).click()
  await enter(page, 'moussa')
  await page.reload()
  await page.getByRole('heading', { name: fr.form }).waitFor()
  await page.getByText('moussa', { exact: true }).waitFor()
  await leave()
  // Nobody can choose a password now: whoever has to makes room for others.
  await page.getByLabel(fr.login, { exact: true }).fill('coumba')
  await page.getByLabel(fr.password, { exact: true }).fill(once)
  await page.getByRole('button', { name: fr.signin, exact: true }).click()
  await page.getByLabel(fr.next, { exact: true }).waitFor()
  await page.getByRole('button', { name: 'Fermer cette session' }).click()
  await page.getByRole('heading', { name: fr.title }).waitFor()
  await world.cluster.run(1)
  assert.deepEqual(wrong, [])
  await context.close()
})
