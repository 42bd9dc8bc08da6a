// The further fields of the officer's form: the document's photo, its issuer, nationality and sex.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { test } from 'node:test'
import { accessible, fits, press, shot } from './browser.js'
import { portraits } from './cluster.js'
import { openDesk, passports, scan } from './wedge.js'
import { fr } from './world.js'

/** Gives the form a data page on which a portrait is printed in each of the squares, given as left edge and size. */
async function addDataPage(page, squares) {
  const bytes = await page.evaluate(async ([portrait, squares]) => {
    const face = await createImageBitmap(new Blob([Uint8Array.from(atob(portrait), (c) => c.charCodeAt(0))]))
    const canvas = new OffscreenCanvas(1200, 700)
    const pen = canvas.getContext('2d')
    pen.fillStyle = '#e8e2d0'
    pen.fillRect(0, 0, 1200, 700)
    for (const [left, size] of squares) pen.drawImage(face, left, 40, size, size)
    return [...new Uint8Array(await (await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.9 })).arrayBuffer())]
  }, [await readFile(portraits[3], 'base64'), squares])
  const file = { name: 'page.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(bytes) }
  await page.getByLabel('Ajouter la photo du document').setInputFiles(file)
}

test('issuer, nationality, sex and the document’s photo are searched, and not with the next traveller', async () => {
  const { page, context, wrong, searches } = await openDesk()
  await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
  await page.getByLabel('Numéro du document').fill('K40718265')
  await page.getByText('Photo du document, pays et sexe').click()
  await page.getByLabel('Pays émetteur').fill('g1')
  await page.getByLabel('Nationalité').fill('sen')
  await page.getByLabel('Sexe').selectOption('M')
  await press(page, fr.search)
  await page.getByText('Champ à corriger : Pays émetteur.').waitFor()
  await page.getByLabel('Pays émetteur').fill('gmb')
  await addDataPage(page, [[20, 600]])
  await page.getByRole('img', { name: 'Photo du document' }).waitFor()
  await accessible(page, 'further fields')
  await fits(page, 'further fields')
  await shot(page, 'papers', { fullPage: true })
  await press(page, fr.search)
  await page.getByText(/Cherché avec.*visage.*sexe et nationalité/).waitFor()
  await scan(page, passports.other)
  await page.locator('#searched').getByText('VAMZOLI').waitFor()
  assert.deepEqual((await searches()).slice(1).map((s) => [s.documents, s.nationality, s.sex, s.photos]), [
    [[{ number: 'K40718265', issuer: 'GMB' }], 'SEN', 'M', ['document']],
    [undefined, undefined, undefined, []],
  ])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a document’s photo is named when it is refused, and compared with the traveller in spite of a ghost image', async () => {
  const { page, context, wrong, searches } = await openDesk()
  await page.getByLabel('Choisir une photo').setInputFiles(portraits[0])
  await page.getByText('Photo du document, pays et sexe').click()
  await addDataPage(page, [])
  await press(page, fr.search)
  await page.getByText(/Photo du document.*Aucun visage trouvé/).waitFor()
  await press(page, 'Retirer')
  await addDataPage(page, [[20, 600], [650, 520]])
  await press(page, fr.search)
  await page.getByText('La photo du document ne ressemble pas à la personne présente').waitFor()
  assert.deepEqual((await searches()).map((s) => s.photos), Array(3).fill(['live', 'document']))
  assert.deepEqual(wrong, [])
  await context.close()
})

test('of two photos, only an unusable one of the traveller asks for a retake', async () => {
  const { page, context, wrong } = await openDesk()
  const faceless = { name: 'screen.png', mimeType: 'image/png', buffer: await page.screenshot() }
  async function searchWith(photo, squares) {
    await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
    await page.getByLabel('Choisir une photo').setInputFiles(photo)
    await addDataPage(page, squares)
    await press(page, fr.search)
  }
  await page.getByText('Photo du document, pays et sexe').click()
  await searchWith(portraits[3], [])
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  await page.getByText('comparez-la vous-même').waitFor()
  await press(page, 'Voyageur suivant')
  await searchWith(faceless, [[20, 600]])
  await page.getByRole('heading', { name: 'Visage non vérifié' }).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a file that the browser can’t decode is converted by the node, and one that the node refuses is explained', async () => {
  const { page, context, wrong, searches } = await openDesk()
  const card = (name) => resolve(import.meta.dirname, '../../../../matcher/face/testdata/formats', name)
  await page.getByLabel('Choisir une photo').setInputFiles(card('refused/two-scans.pdf'))
  await page.getByRole('alert').getByText(/une seule page numérisée/).waitFor()
  await page.getByLabel('Choisir une photo').setInputFiles(card('tiles-irot-exif.heic'))
  await page.getByText('Photo du document, pays et sexe').click()
  await page.getByLabel('Ajouter la photo du document').setInputFiles(card('rotate-90.pdf'))
  await page.waitForFunction(() => [...document.images].filter((i) => i.naturalWidth === 384 && i.naturalHeight === 512).length === 2)
  const answered = page.waitForResponse('**/v1/match')
  await press(page, fr.search)
  assert.equal((await answered).status(), 200)
  assert.deepEqual((await searches()).map((search) => search.photos), [['live', 'document']])
  assert.deepEqual(wrong, [])
  await context.close()
})
