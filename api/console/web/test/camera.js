// What a search takes from the open camera, and what the officer is told about a poor photo.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { accessible, fits, press, shot } from './browser.js'
import { portraits } from './cluster.js'
import { expectUncovered, inspect, phone, smallest } from './sizes.js'
import { openDesk, passports, scan } from './wedge.js'
import { fr, seated, wantedEntry, world } from './world.js'

const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const [listed, stranger] = [portraits[1], portraits[4]]

/** Puts a portrait before the camera, off centre. */
async function showPerson(page, file) {
  await page.evaluate(async (bytes) => {
    globalThis.person = await createImageBitmap(new Blob([Uint8Array.from(atob(bytes), (c) => c.charCodeAt(0))]))
  }, await readFile(file, 'base64'))
}

/** Opens the desk and its camera on a small phone, whose link is too thin for guidance. */
async function openCamera(file) {
  const desk = await openDesk({ viewport: { width: 360, height: 640 } })
  await desk.page.route('**/v1/faces/quality', (route) => route.abort())
  await showPerson(desk.page, file)
  await desk.page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 600, height: 800 })
    const pen = canvas.getContext('2d')
    pen.fillStyle = '#8a8f94'
    pen.fillRect(0, 0, 600, 800)
    setInterval(() => globalThis.isFrozen || pen.drawImage(globalThis.person, 20, 60, 480, 480), 100)
    navigator.mediaDevices.getUserMedia = async () => (globalThis.isFrozen ? new MediaStream() : canvas.captureStream(10))
  })
  await press(desk.page, fr.open)
  await checkShutter(desk.page)
  return desk
}

/** Stops the picture. Restarts give none either, until isFrozen is reset. */
const freezeCamera = (page) => page.locator('video').evaluate((film) => {
  globalThis.isFrozen = true
  film.pause()
})

async function checkShutter(page) {
  const isFree = await page.locator('.shutter:enabled').evaluate((shutter) => {
    const { left, width, top, bottom } = shutter.getBoundingClientRect()
    return [top + 2, bottom - 2].every((y) => document.elementFromPoint(left + width / 2, y) === shutter)
  })
  assert.ok(isFree, 'the shutter is hidden')
}

test('a false name is searched with the face in view, and both heads have one size', async () => {
  const { page, context, wrong } = await openCamera(listed)
  await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
  await checkShutter(page)
  await shot(page, 'face-typed', { fullPage: false })
  await page.unroute('**/v1/faces/quality')
  await press(page, fr.search)
  await waitForHeading(page, 'Aminata KEITA')
  await page.locator('.frame img[style*=scale]').nth(1).waitFor()
  const [live, reference] = await page.locator('.frame img').evaluateAll((all) => all.map((i) => i.getBoundingClientRect().width))
  // The same portrait fills the list's photo, and 480 of the camera's 800 pixels.
  assert.ok(Math.abs((live * 0.6) / reference - 1) < 0.12, `photos of ${live} and ${reference} px`)
  await fits(page, 'heads')
  await shot(page, 'face-heads', { fullPage: false })
  await page.locator('.frame').first().click() // A touch brings the tools.
  await press(page, 'Tout voir')
  assert.equal(await page.locator('.frame img[style*=scale]').count(), 0)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('each scan takes its own traveller’s face, and asks for one after a wait or a frozen picture', async () => {
  const { page, context, wrong, searches } = await openCamera(stranger)
  // The stranger's head is turned, which raises a cue of its own.
  await page.evaluate(() => (globalThis.changes = [{ cues: [] }]))
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aucune piste')
  await showPerson(page, listed)
  await scan(page, passports.other)
  await waitForHeading(page, 'Aminata KEITA')
  await scan(page, passports.clean)
  await press(page, 'Continuer quand même')
  await waitForHeading(page, 'Visage non vérifié')
  assert.deepEqual((await searches()).at(-1).photos, [])
  await press(page, 'Voyageur suivant')
  await press(page, 'Continuer quand même')
  await checkShutter(page)
  await freezeCamera(page)
  await scan(page, passports.other)
  await waitForHeading(page, 'Visage non vérifié')
  assert.deepEqual((await searches()).at(-1).photos, [])
  await page.evaluate(() => (globalThis.isFrozen = false))
  await press(page, 'Photo impossible')
  await page.getByText('Rien n’a été trouvé').waitFor()
  await press(page, 'Voyageur suivant')
  await checkShutter(page)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a face that was taken for a broken scan does not go with the next search', async () => {
  const { page, context, wrong, matches } = await openCamera(stranger)
  await page.unroute('**/v1/faces/quality')
  const dropped = await page.evaluateHandle(() => ({ photo: new Promise((done) => (URL.revokeObjectURL = done)) }))
  await scan(page, passports.clean.slice(0, 45))
  await dropped.evaluate(({ photo }) => photo)
  await showPerson(page, listed)
  await page.locator('video').evaluate(async (film) => {
    for (let i = 0; i < 3; i++) await new Promise((done) => film.requestVideoFrameCallback(done))
  })
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aminata KEITA')
  assert.equal(matches(), 1)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the face that is searched comes from the sharper frame, not from the first', async () => {
  const { page, context, matches } = await openCamera(listed)
  await page.unroute('**/v1/faces/quality')
  await page.evaluate(async (bytes) => {
    const copy = createImageBitmap
    const pen = new OffscreenCanvas(600, 600).getContext('2d')
    pen.filter = 'blur(4px)'
    pen.drawImage(await copy(new Blob([Uint8Array.from(atob(bytes), (c) => c.charCodeAt(0))])), 0, 0, 600, 600)
    globalThis.createImageBitmap = () => {
      globalThis.createImageBitmap = copy
      return copy(pen.canvas)
    }
  }, await readFile(stranger, 'base64'))
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aminata KEITA')
  assert.equal(matches(), 1)
  await context.close()
})

test('a poor photo gives one instruction, and is retaken', async () => {
  const { page, context, wrong } = await openCamera(stranger)
  await page.evaluate(() => (globalThis.changes = [{ cues: [{ code: 'photo_eyes_covered', reason: '' }], faces: [] }, { cues: [] }]))
  await scan(page, passports.clean)
  await page.locator('#instruction').getByText('lunettes de soleil').waitFor()
  assert.equal(await page.locator('.lead .problem').count(), 0)
  await accessible(page, 'poor photo')
  await shot(page, 'face-poor', { fullPage: false })
  await press(page, 'Voyageur suivant')
  await press(page, 'Revenir')
  await press(page, fr.open)
  await checkShutter(page)
  await shot(page, 'face-retake', { fullPage: false })
  await press(page, fr.take)
  await waitForHeading(page, 'Aucune piste')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the view stays in sight, a frozen camera says so and restarts, and a reload keeps it open', async () => {
  const { page, context, wrong } = await openCamera(stranger)
  for (const id of ['#name', '#year', '#number']) await expectUncovered(page, page.locator(id))
  await inspect(page, 'face-form')
  await page.locator('#name').fill('Xavier Quintrell')
  for (const size of [...smallest, phone]) {
    await page.setViewportSize(size)
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
    await expectUncovered(page, page.locator('.finder'))
    await page.locator('#number').focus()
    await shot(page, `face-scrolled-${size.height}`)
    await expectUncovered(page, page.locator('#number'))
    await page.locator('#number').blur()
  }
  await freezeCamera(page)
  await page.getByText('Image figée').waitFor()
  await shot(page, 'face-frozen')
  await page.evaluate(() => (globalThis.isFrozen = false))
  await page.getByText('Image figée').waitFor({ state: 'hidden' })
  await checkShutter(page)
  await press(page, 'Effacer')
  await page.reload()
  await checkShutter(page)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('eyes that the viewfinder called covered give no plain “no lead”', async () => {
  const { page, context } = await openCamera(stranger)
  await page.route('**/v1/faces/quality', (route) =>
    route.fulfill({ json: { advice: { fr: 'Yeux cachés' }, quality: { flags: ['eyes_covered'] } } }))
  await page.getByText('Yeux cachés').waitFor()
  await page.evaluate(() => (globalThis.changes = [{ cues: [] }]))
  await scan(page, passports.clean)
  await waitForHeading(page, 'Visage non vérifié')
  await page.locator('#instruction').getByText('lunettes de soleil').waitFor()
  await context.close()
})

test('a frame rules nobody out until the officer has said that it shows the traveller', async () => {
  await world.cluster.entry({ names: [{ kind: 'primary', full: 'Moussa CISSE' }], births: [{ date: '1980' }] }, portraits[2])
  const { page, context, wrong } = await openCamera(portraits[3])
  for (const [answer, heading, photos] of [['Oui', 'Aucune piste', 1], ['Non', fr.lead, 0]]) {
    await page.locator('#name').fill('Moussa Cisse')
    await page.locator('#day').fill('12051980')
    await press(page, fr.search)
    assert.match(await page.locator('dialog, .lead').textContent(), /Est-ce bien le voyageur/)
    await accessible(page, 'whose face')
    await shot(page, 'face-whose')
    await press(page, answer)
    await waitForHeading(page, heading)
    assert.equal(await page.locator('.searched img').count(), photos)
    await press(page, 'Voyageur suivant')
  }
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an owner keeps a picture without a face, and reads that it finds nobody', async () => {
  const { page, context, wrong } = await seated('picture.owner', { role: 'administrator' })
  await page.evaluate((id) => (location.hash = `#/entries/${id}/identity`), wantedEntry.id)
  const photos = page.getByRole('region', { name: 'Photos' })
  await photos.waitFor()
  const buffer = await page.screenshot({ mask: [page.locator('img')] }) // The listed face is on the page once it has loaded.
  await page.getByLabel('Choisir une photo').setInputFiles({ name: 'page.png', mimeType: 'image/png', buffer })
  await press(page, 'Ajouter cette photo à la fiche')
  await photos.locator('.faces').getByText('ne retrouve personne').waitFor()
  await shot(page, 'face-picture', { element: photos })
  assert.deepEqual(wrong, [])
  await context.close()
})
