// What an old tablet with a small screen needs, on a thin link.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, press, shot, tablet } from './browser.js'
import { portraits } from './cluster.js'
import { makeLargePhoto, recordUploads, searchLargePhoto } from './largephoto.js'
import { drawScene, readPortrait, readScene } from './scene.js'
import { makeZone, scan } from './wedge.js'
import { fr, held, seated, wanted, world } from './world.js'

const viewport = { width: 360, height: 640 }

async function referAndMeasurePhoto(page) {
  const isUpload = (request) => request.url().endsWith('/attachment') && request.method() === 'PUT'
  const [request] = await Promise.all([page.waitForRequest(isUpload), page.locator('.lead .go .main').click()])
  const bytes = [...Buffer.from(request.postDataJSON().traveller.photos[0].image, 'base64')]
  await page.getByText('Données du voyageur jointes').waitFor()
  return page.evaluate(async (bytes) => (await createImageBitmap(new Blob([new Uint8Array(bytes)]))).height, bytes)
}

test('a photo of 4 MB is searched once in 15 KB, and one with a small face is referred in detail', async () => {
  const { page, context, wrong } = await seated('moussa', { viewport, first: (page) => page.addInitScript(recordUploads) })
  const listSizes = () => page.evaluate(() => globalThis.uploads.map(({ size }) => size))
  const original = await makeLargePhoto(page, portraits[2])
  assert.ok(original >= 4e6, `${original} bytes`)
  const go = await held(page, '**/v1/match')
  await searchLargePhoto(page)
  await page.getByRole('progressbar', { name: /Envoi de la photo \(\d+ ko\)/ }).waitFor()
  await shot(page, 'thin-upload')
  await fits(page, 'a photo on its way')
  go()
  await page.getByRole('heading', { name: wanted }).waitFor()
  const sizes = await listSizes()
  assert.ok(sizes.length === 1 && sizes[0] <= 15_000, `${sizes} bytes`)
  assert.equal(await referAndMeasurePhoto(page), 800)

  await press(page, 'Voyageur suivant')
  await makeLargePhoto(page, portraits[2], 0.35)
  await searchLargePhoto(page)
  await page.getByRole('heading', { name: wanted }).waitFor()
  assert.equal((await listSizes()).length, 1)
  assert.equal(await referAndMeasurePhoto(page), 1280)
  assert.deepEqual(wrong, [])
  await context.close()
})

/** Seats an officer. `choose` puts a scene of portraits in his form, and `listCutouts` tells of each search whether it was small. */
async function openScenes() {
  const desk = await seated('moussa', { viewport, first: (page) => page.addInitScript(recordUploads) })
  const { page } = desk
  async function choose(...places) {
    const persons = []
    for (const [i, place] of places.entries()) persons.push({ ...(await readPortrait(page, portraits[2 - i])), ...place })
    await drawScene(page, persons, { isBusy: true })
    await page.evaluate(() => (globalThis.uploads = []))
    await page.setInputFiles('input[type=file]', { name: 'scene.jpg', mimeType: 'image/jpeg', buffer: await readScene(page) })
    await page.locator('.picture').waitFor()
  }
  return { ...desk, choose, listCutouts: () => page.evaluate(() => globalThis.uploads.map(({ size }) => size < 20_000)) }
}

test('a face near the edge is located before the tap, and searched only after it', async () => {
  const { page, context, choose, listCutouts } = await openScenes()
  const [verdict] = await Promise.all([page.waitForResponse('**/v1/faces/quality'), choose({ side: 280, x: 1080, y: 240 })])
  assert.match((await verdict.json()).detector, /^(hog|yunet)$/)
  assert.deepEqual(await listCutouts(), [])
  await press(page, fr.search)
  await page.getByRole('heading', { name: wanted }).waitFor()
  assert.deepEqual(await listCutouts(), [true])
  await context.close()
})

test('a second face is not cut away', async () => {
  const { page, context, choose, listCutouts } = await openScenes()
  await choose({ side: 380, x: 300 }, { side: 260, x: 1050 })
  await press(page, fr.search)
  await page.locator('.picture .face').nth(1).waitFor()
  assert.deepEqual(await listCutouts(), [false])
  await context.close()
})

test('the whole photo follows a cut-out without a face, although the name alone was answered', async () => {
  const { page, context, choose, listCutouts } = await openScenes()
  const json = { detector: 'yunet', box: { left: 0, top: 0, right: 40, bottom: 40 } }
  await page.route('**/v1/faces/quality', (route) => route.fulfill({ json }))
  await choose({ side: 300 })
  await page.locator('#name').fill('Xavier Quintrell')
  await press(page, fr.search)
  assert.match(await page.locator('#lead-title').textContent(), fr.lead)
  assert.deepEqual(await listCutouts(), [true, false])
  await context.close()
})

test('a lead shows both faces at 360 x 640, without the functions that Chrome 100 lacks', async () => {
  const names = [{ kind: 'primary', full: 'Ismaila XORBANE' }]
  await world.cluster.entry({ names, births: [{ date: '1981-06-09' }], warnings: ['armed'], contact: 'Brigade de Rosso' }, portraits[3])
  const { page, context, wrong } = await seated('moussa', { viewport, first: (page) => page.addInitScript(() => {
    delete AbortSignal.timeout
    delete AbortSignal.any
    delete HTMLElement.prototype.inert
    delete Array.prototype.toSorted
  }) })
  await page.setInputFiles('input[type=file]', portraits[3])
  await scan(page, makeZone('XORBANE<<ISMAILA', 'B20481937', { born: '810609' }).join('\n'))
  await page.waitForFunction(() => [...document.querySelectorAll('.pair img')].filter((i) => i.naturalWidth > 0).length === 2)
  await accessible(page, 'a lead on a small screen')
  await shot(page, 'thin-lead')
  const [photo, ...bars] = await Promise.all(['.frame', '.verdict', '.lead .go'].map((part) => page.locator(part).first().boundingBox()))
  for (const bar of bars) assert.ok(photo.y + photo.height <= bar.y, `the photos end at ${photo.y + photo.height}, below ${bar.y}`)
  await referAndMeasurePhoto(page)
  await press(page, 'Voyageur suivant')
  await context.setOffline(true)
  await page.getByText('faites chercher le voyageur par un autre poste').waitFor()
  await shot(page, 'thin-unreachable')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the page paints before any other file is here, and tells a browser that is too old', async () => {
  let go
  const { page, context } = await tablet(world.browser, world.url, {
    async first(page) {
      await page.addInitScript(() => delete AbortSignal.prototype.throwIfAborted)
      go = await held(page, '**/*.css')
    },
  })
  await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length)
  go()
  await page.getByText('Ce navigateur est trop ancien').waitFor()
  assert.equal(await page.getByLabel(fr.login, { exact: true }).isVisible(), false)
  await context.close()
})

test('the typeface comes at once on a good link, and on a thin one not before the screen is locked', async () => {
  const hasInter = () => [...document.fonts].some(({ family, status }) => family === 'Inter' && status === 'loaded')
  const quick = await seated('moussa', { viewport })
  await quick.page.waitForFunction(hasInter)
  await quick.context.close()

  const fonts = []
  let wire
  const setLink = (bytesPerSecond) => wire.send('Network.emulateNetworkConditions',
    { offline: false, latency: 0, downloadThroughput: bytesPerSecond, uploadThroughput: -1 })
  const { page, context, wrong } = await seated('moussa', { viewport, async first(page) {
    page.on('request', (request) => request.resourceType() === 'font' && fonts.push(request))
    wire = await page.context().newCDPSession(page)
    await wire.send('Network.enable')
    await setLink(50_000)
  } })
  await setLink(-1) // As after a reload from the device's own files, nothing now tells of the thin link.
  await page.reload()
  await page.locator('#name').fill('Xavier Quintrell')
  await press(page, fr.search)
  await page.locator('#lead-title').waitFor()
  assert.equal(fonts.length, 0)
  await press(page, 'Menu')
  await page.getByRole('button', { name: /^Verrouiller/ }).click()
  await page.waitForFunction(hasInter)
  assert.equal(fonts.length, 1)
  assert.ok((await (await fonts[0].response()).body()).length < 40_000)
  assert.deepEqual(wrong, [])
  await context.close()
})
