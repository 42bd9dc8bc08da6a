// What the officer is asked for, and what a result says beside its outcome. The tests choose the node's outcomes.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { openDesk, passports, scan } from './wedge.js'
import { fr } from './world.js'

const say = (fr) => ({ fr, en: fr, pt: fr })
const ask = (...what) => ({
  outcome: 'need_more', candidates: [], ask_for: what.map((w) => ({ code: `${w}_of_traveller`, advice: say(w) })),
})
const faceless = { cues: [{ code: 'face_not_compared', reason: 'Sans visage.' }], faces: [] }
const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const waitForQuestion = (page) => page.getByRole('dialog', { name: 'Ce contrôle n’est pas terminé' }).waitFor()
const [clean, other] = [passports.clean, passports.other].map((text) => text.trim().split('\n'))

/** Opens a desk whose next answers are those of the node with the given changes, one after the other. */
async function openScriptedDesk(changes, options) {
  const desk = await openDesk(options)
  await desk.page.evaluate((changes) => (globalThis.changes = changes), changes)
  return desk
}

async function inspect(page, name) {
  await accessible(page, name)
  await fits(page, name)
  await shot(page, `ask-${name}`)
}

test('one button opens the camera, an unusable photo is asked for again, and the next traveller has none', async () => {
  const answers = [ask('photo', 'parents'), { ...ask('photo'), ...faceless }, { cues: [] }]
  const { page, context, wrong, searches } = await openScriptedDesk(answers)
  await page.route('**/v1/faces/quality', (route) => route.abort())
  await scan(page, passports.clean)
  await page.getByText('Prenez le voyageur en photo.').waitFor()
  assert.deepEqual(await page.locator('.lead .main').allInnerTexts(), [fr.open])
  assert.equal(await page.locator('.lead :is(.problem, .warnings, .card)').count(), 0)
  await inspect(page, 'photo')
  await press(page, fr.open)
  await page.locator('.shutter:enabled').waitFor()
  await inspect(page, 'camera')
  await press(page, fr.take)

  await page.getByText('Reprenez la photo').waitFor()
  await page.getByRole('button', { name: 'Photo impossible' }).waitFor()
  await inspect(page, 'photo-again')
  await press(page, fr.open)
  await press(page, 'Fermer')
  await page.getByLabel('Choisir une photo').setInputFiles(portraits[4])
  await waitForHeading(page, 'Aucune piste')
  await scan(page, passports.other)
  await page.locator('#searched').getByText('VAMZOLI').waitFor()
  assert.deepEqual((await searches()).map((s) => [s.mrz.lines, s.photos]), [[clean, []], [clean, ['live']], [clean, ['live']], [other, []]])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('another question takes the place of a photo that failed twice, and a document’s poor photo is no failure', async () => {
  const unanswered = { ...ask('photo', 'parents'), ...faceless }
  const { page, context, wrong } = await openScriptedDesk([unanswered, unanswered, unanswered])
  await page.getByText('Photo du document, pays et sexe').click()
  await page.getByLabel('Ajouter la photo du document').setInputFiles(portraits[4])
  await scan(page, passports.clean)
  for (const instruction of ['Prenez le voyageur en photo.', 'Reprenez la photo']) {
    await page.locator('#instruction').getByText(instruction).waitFor()
    await press(page, fr.open)
    await press(page, 'Fermer')
    await page.getByLabel('Choisir une photo').setInputFiles(portraits[4])
  }
  await page.locator('#instruction').getByText('Demandez les noms de ses parents.').waitFor()
  assert.deepEqual(await page.locator('.lead .main').allInnerTexts(), ['Saisir les parents'])
  await page.getByText('Le visage n’a pas été comparé').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('lines with a wrong check digit that the node finds in the name are said to stand there', async () => {
  const { page, context, wrong } = await openDesk()
  const problem = { code: 'mrz_check_digit', advice: say('Le nom contient une zone.'), errors: [{ pointer: '/names/0/full' }] }
  await page.route('**/v1/match', (route) => route.fulfill({
    status: 422, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: JSON.stringify(problem),
  }))
  await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
  await press(page, fr.search)
  await page.getByRole('alert').getByText('Le nom contient une zone.').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('parents and a place of birth join the scanned lines, and leave with their traveller', async () => {
  const { page, context, wrong, searches } = await openScriptedDesk([ask('photo', 'parents'), ask('birthplace')])
  await scan(page, passports.clean)
  await press(page, 'Saisir les parents')
  await page.locator('#father:focus').fill('Gorgui')
  await page.getByLabel('Nom de la mère').fill('Astou')
  await inspect(page, 'parents')
  await page.keyboard.press('Enter')
  await press(page, 'Saisir le lieu de naissance')
  await page.locator('#place:focus').fill('Kaolack')
  assert.equal(await page.locator('#year').count(), 0, 'the document has the date')
  await press(page, fr.search)
  await page.getByText(/Cherché avec.*parents et lieu de naissance/).waitFor()

  // Whoever types over the last traveller does not search with their answers either.
  await press(page, 'Corriger')
  await page.getByLabel('Nom et prénoms').fill('Perpetua Vamzoli')
  await press(page, fr.search)
  await waitForHeading(page, 'Aucune piste')
  const parents = { father: 'Gorgui', mother: 'Astou' }
  assert.deepEqual((await searches()).slice(1).map((s) => [s.mrz.lines, s.parents, s.birth]), [
    [clean, parents, undefined], [clean, parents, { date: '1990-01-01', place: 'Kaolack' }], [clean, undefined, undefined],
  ])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an open question is left only on purpose, and what was entered for it is not searched with the next scan', async () => {
  const { page, context, wrong, searches } = await openScriptedDesk([ask('parents'), ask('photo')], { viewport: sizes.desktop })
  await scan(page, passports.clean)
  await page.getByRole('button', { name: 'Ne peut pas répondre' }).waitFor()
  await press(page, 'Voyageur suivant')
  await waitForQuestion(page)
  await page.keyboard.press('Escape')
  await press(page, 'Saisir les parents')
  await page.getByLabel('Nom du père').fill('Gorgui')
  await scan(page, passports.clean)
  assert.equal(await page.getByLabel('Nom du père').inputValue(), 'Gorgui', 'the same document changes nothing')
  await scan(page, passports.other)
  await waitForQuestion(page)
  await press(page, 'Continuer quand même')

  await page.getByText('Prenez le voyageur en photo.').waitFor()
  await page.getByLabel('Choisir une photo').setInputFiles(portraits[4])
  await page.locator('.picture').waitFor()
  await scan(page, passports.clean)
  await press(page, 'Continuer quand même')
  await waitForHeading(page, 'Aucune piste')
  assert.deepEqual((await searches()).map((s) => [s.mrz.lines, s.parents, s.photos]), [clean, other, clean].map((l) => [l, undefined, []]))
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a document that was asked for joins what was typed, and a place of birth needs a year', async () => {
  const { page, context, wrong, searches } = await openScriptedDesk([ask('document', 'birthplace'), {}, ask('document')])
  async function searchName() {
    await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
    await press(page, fr.search)
  }
  await searchName()
  await press(page, 'Saisir le lieu de naissance')
  await page.getByLabel('Lieu de naissance', { exact: true }).fill('Kaolack')
  await press(page, fr.search)
  await page.locator('#year:focus').waitFor()
  await press(page, 'Revenir')
  await press(page, 'Lire le document')
  await inspect(page, 'document')
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aucune piste')
  assert.equal(await page.locator('#place').inputValue(), '')
  await press(page, 'Voyageur suivant')

  await searchName()
  await waitForHeading(page, fr.more)
  await scan(page, passports.clean)
  await waitForQuestion(page)
  await inspect(page, 'whose-scan')
  await press(page, 'C’est le document de ce voyageur')
  await waitForHeading(page, 'Aucune piste')
  const pair = [['Xavier Quintrell', undefined], ['Xavier Quintrell', clean]]
  assert.deepEqual((await searches()).map((s) => [s.names[0].full, s.mrz?.lines]), [...pair, ...pair])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a face that was not compared is never "no lead", which has one plain line for a cleared traveller', async () => {
  const { page, context, wrong } = await openScriptedDesk([faceless, { cleared: { advice: say('Déjà écarté le 02/03/2026.') } }])
  await page.getByLabel('Choisir une photo').setInputFiles(portraits[4])
  await scan(page, passports.clean)
  await waitForHeading(page, 'Visage non vérifié')
  assert.match(await page.locator('.lead').innerText(), /Le visage n’a pas pu être comparé[^]*Cherché avec.: nom[^]*Non comparé.: visage/)
  await inspect(page, 'faceless')
  await scan(page, passports.other)
  await press(page, 'Continuer quand même')
  await page.locator('.outcome.none').getByText('Déjà écarté le 02/03/2026.').waitFor()
  assert.equal(await page.locator('.lead :is(.problem, .warnings)').count(), 0)
  await inspect(page, 'cleared')
  assert.deepEqual(wrong, [])
  await context.close()
})
