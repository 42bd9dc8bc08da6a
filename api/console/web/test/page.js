// The officer reads a document from the camera, from a picture, or from its chip's files.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { accessible, fits, press, shot } from './browser.js'
import { portraits } from './cluster.js'
import { drawPage } from './datapage.js'
import { openDesk } from './wedge.js'
import { fr } from './world.js'

const lines = ['P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<', 'L898902C36UTO7408122F1204159ZE184226B<<<<<10']
const openFiles = (page, ...files) =>
  page.getByLabel('Ouvrir un fichier').setInputFiles(files.map((buffer, i) => ({ name: `${i}.bin`, mimeType: '', buffer })))

/** Wraps a value in data objects, the first tag outermost. */
function nest(value, ...tags) {
  return tags.reduceRight((inner, tag) => {
    const length = Buffer.alloc(4)
    length.writeUInt32BE(inner.length)
    return Buffer.concat([Buffer.from(`${tag}84`, 'hex'), length, inner])
  }, value)
}

test('one picture from the camera is searched with its lines and its portrait', async () => {
  const { page, context, wrong, searches } = await openDesk()
  await drawPage(page, lines, { portrait: portraits[2] })
  await page.evaluate(() => {
    const { dataPage } = globalThis
    navigator.mediaDevices.getUserMedia = async () => {
      setInterval(() => dataPage.getContext('2d').fillRect(0, 0, 1, 1), 100)
      return dataPage.captureStream()
    }
  })
  await shot(page, 'page-form', { fullPage: true })
  await press(page, 'Scanner la page')
  await page.locator('.shutter:enabled').waitFor()
  await accessible(page, 'camera for the page')
  await shot(page, 'page-camera')
  await press(page, 'Lire la page')
  await page.locator('#searched').getByText('ERIKSSON ANNA MARIA').waitFor()
  await page.getByText('Zerbinetta Wxohalt').first().waitFor()
  await shot(page, 'page-result')
  assert.deepEqual((await searches()).map((s) => [s.mrz.lines, s.photos]), [[lines, ['document']]])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a doubtful character waits for the officer, and both readings are searched until it is settled', async () => {
  const { page, context, wrong, searches } = await openDesk()
  await openFiles(page, await readFile(portraits[0]))
  await page.getByText('Aucune zone lisible').waitFor()
  await openFiles(page, await drawPage(page, lines, { overprint: { place: 11, character: 'Q' } }))
  await page.getByText('Ligne 1, position 12').waitFor()
  await page.getByText('Aucun portrait utilisable').waitFor()
  await accessible(page, 'doubts')
  await fits(page, 'doubts')
  await shot(page, 'page-doubts')
  assert.deepEqual(await searches(), [])
  await press(page, fr.search)
  await page.getByText('Des caractères sont douteux').waitFor()
  await page.locator('.searched button').click()
  await press(page, 'O lettre')
  await press(page, fr.search)
  await page.locator('#searched').getByText('ERIKSSON').waitFor()
  const [open, settled] = (await searches()).map((s) => s.mrz)
  assert.deepEqual([open.lines, ...open.other_readings].map((reading) => reading[0][11]).sort(), ['O', 'Q'])
  assert.deepEqual(settled, { lines, accept_errors: false })
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a chip’s files are searched, with the notice that the signature is not verified', async () => {
  const { page, context, wrong, searches } = await openDesk()
  const dg1 = nest(Buffer.from(lines.join('')), '61', '5f1f')
  const makeDG2 = (image) => nest(image, '75', '7f61', '7f60', '7f2e', 'a1', '65', 'a1', '30', 'a1', 'a0', 'a0', '80')
  await openFiles(page, dg1.subarray(0, 40))
  await page.getByText('Fichier de la puce abîmé').waitFor()
  await openFiles(page, makeDG2(await readFile(portraits[3])), nest(Buffer.alloc(1), '77'), dg1)
  await page.locator('#searched').getByText('ERIKSSON').waitFor()
  await page.getByText(/La signature de la puce n.est pas vérifiée/).locator('visible=true').waitFor()
  await shot(page, 'page-chip')
  // A portrait without a face is left out, and the lines are searched all the same.
  await page.locator('.searched button').click()
  await openFiles(page, dg1, makeDG2(await drawPage(page, lines)))
  await page.waitForFunction(() => globalThis.searches.length === 2)
  await page.getByText('Le visage n’a pas été comparé').waitFor()
  await page.locator('#searched').getByText('ERIKSSON').waitFor()
  const sent = dg1.toString('base64')
  assert.deepEqual((await searches()).map((s) => [s.chip.dg1, s.photos]), [[sent, ['document']], [sent, ['document']]])
  assert.deepEqual(wrong, [])
  await context.close()
})
