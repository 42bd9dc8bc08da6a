// Entries with a common name and little else: what the office is told of them, and what the officer is asked.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { makeZone, openDesk, scan } from './wedge.js'
import { fr, seated, wanted, world } from './world.js'

// Every portrait with a usable face is listed, so one entry is withdrawn to give an innocent traveller a face.
// Only a good listed photo rules a namesake out.
const [listed, unlisted] = [portraits[1], portraits[3]]
const { items } = await world.cluster.vigie('entry', 'list')
await world.cluster.vigie('entry', 'withdraw', items.find((e) => e.names[0].full.startsWith('Aminata')).id, '--reason', 'Mandat levé')

const addEntry = (full, more, photo) => world.cluster.entry({ names: [{ kind: 'primary', full }], ...more }, photo)
await addEntry('Amadou DIOP', { caveats: ['Peut être armé'] }, listed)
await addEntry('Moussa FALL', { documents: [{ type: 'passport', number: 'A04417290', issuer: 'SEN' }] })
await addEntry('Fatou NDIAYE')

const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const scanPassport = (page, name, number) => scan(page, `${makeZone(name, number).join('\n')}\n`)

/** Gives the form a picture of a wall. */
async function chooseFacelessPhoto(page) {
  const bytes = await page.evaluate(async () => {
    const canvas = new OffscreenCanvas(600, 800)
    const pen = canvas.getContext('2d')
    pen.fillStyle = '#8a8f94'
    pen.fillRect(0, 0, 600, 800)
    return [...new Uint8Array(await (await canvas.convertToBlob({ type: 'image/jpeg' })).arrayBuffer())]
  })
  await page.getByLabel('Choisir une photo').setInputFiles({ name: 'wall.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(bytes) })
}

/** Answers the request for a photo with a file. */
async function openPhotoChoice(page) {
  await page.locator('.lead').getByRole('button', { name: fr.open }).click()
  await press(page, 'Fermer')
}

test('the office counts the entries by when they alert, lists those to complete, and each entry says its condition', async () => {
  const { page, context, wrong } = await seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop })
  await page.getByRole('navigation').getByRole('link', { name: 'Personnes', exact: true }).click()
  const conditions = {
    [wanted]: 'Sur ses papiers', 'Amadou DIOP': 'Après une question', 'Moussa FALL': 'Comme homonyme',
    'Fatou NDIAYE': 'Comme homonyme',
  }
  for (const [name, condition] of Object.entries(conditions)) {
    assert.equal((await page.getByRole('row', { name }).getByRole('cell').last().innerText()).trim(), condition, name)
  }
  await page.getByRole('link', { name: '1 avis' }).click()
  await page.getByText('2 fiches du pays laissent passer la personne').waitFor()
  const counts = page.getByRole('row', { name: 'Fiches du pays' })
  await counts.waitFor()
  assert.deepEqual(await counts.getByRole('cell').allInnerTexts(), ['3', '1', '1', '1'])
  await accessible(page, 'the counts')
  await fits(page, 'the counts')
  await shot(page, 'office-alerts', { fullPage: true })
  await page.setViewportSize(sizes.phone)
  await shot(page, 'office-alerts-phone')
  await page.setViewportSize(sizes.desktop)

  await page.getByRole('link', { name: 'Voir les fiches à compléter' }).click()
  await page.getByRole('link', { name: 'Fatou NDIAYE' }).waitFor()
  assert.deepEqual((await page.locator('.person a').allInnerTexts()).sort(), ['Fatou NDIAYE', 'Moussa FALL'])
  assert.equal(await page.getByLabel('À traiter').inputValue(), 'indistinct')

  await page.getByRole('link', { name: 'Fatou NDIAYE' }).click()
  await page.getByText(/que comme homonyme.*Ajoutez si possible/s).waitFor()
  await accessible(page, 'an entry that never alerts')
  await shot(page, 'office-alerts-entry', { fullPage: true })
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a namesake of an entry with a photo is asked for one, sees nothing of the list, and the face decides', async () => {
  const { page, context, wrong } = await openDesk()
  for (const [number, face, outcome] of [['K51120374', unlisted, 'Aucune piste'], ['K60938215', listed, fr.lead]]) {
    await scanPassport(page, 'DIOP<<AMADOU', number)
    await page.getByText('Prenez le voyageur en photo.').waitFor()
    assert.doesNotMatch(await page.locator('.lead').innerText(), /Amadou DIOP|armé|piste/)
    await shot(page, 'ask-namesake')
    await openPhotoChoice(page)
    await page.getByLabel('Choisir une photo').setInputFiles(face)
    await waitForHeading(page, outcome)
  }
  assert.match(await page.locator('.lead').innerText(), /Peut être armé/)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a photo without a face leaves the question open, and after the second one the officer may give it up', async () => {
  const { page, context, wrong } = await openDesk()
  await chooseFacelessPhoto(page)
  await scanPassport(page, 'QUINTRELL<<XAVIER', 'K40718265')
  await waitForHeading(page, 'Visage non vérifié')
  await press(page, 'Photo impossible')
  await page.getByText('Le visage n’a pas été comparé').waitFor()

  await scanPassport(page, 'DIOP<<AMADOU', 'K51120374')
  await page.getByText('Prenez le voyageur en photo.').waitFor()
  for (const instruction of ['Reprenez la photo', /Aucune photo n’est utilisable.*Photo impossible/]) {
    await openPhotoChoice(page)
    await chooseFacelessPhoto(page)
    await page.locator('.outcome.need_more').getByText(instruction).waitFor()
  }
  assert.equal(await page.locator('.lead :is(.main, .problem)').count(), 0)
  await accessible(page, 'no usable photo')
  await shot(page, 'ask-photo-failed')
  await press(page, 'Voyageur suivant')
  await page.getByRole('dialog', { name: 'Ce contrôle n’est pas terminé' }).getByRole('button', { name: 'Revenir' }).click()
  await openPhotoChoice(page)
  await page.getByLabel('Choisir une photo').setInputFiles(unlisted)
  await waitForHeading(page, 'Aucune piste')
  assert.deepEqual(wrong, [])
  await context.close()
})
