// Questions that get no answer or a false one, on a small phone. Every outcome is the node's own.
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { accessible, fits, press, shot } from './browser.js'
import { portraits } from './cluster.js'
import { findRow, findStop, openTab, same } from './stop.js'
import { enterZone, makeZone, openDesk, scan } from './wedge.js'
import { fr, seated, world } from './world.js'

const parents = { father: 'Gorgui', mother: 'Astou Badiane' }
const addEntry = (full, more, photo) =>
  world.cluster.entry({ names: [{ kind: 'primary', full }], action: 'arrest', warnings: ['armed'], ...more }, photo)
await addEntry('Amadou DIOP', { parents }, portraits[3])
await addEntry('Fatou NDIAYE', { parents })
await addEntry('Mamadou BA', { births: [{ date: '1988-04-17' }], documents: [{ type: 'passport', number: 'A04417290', issuer: 'SEN' }] })
await addEntry('Ismaila XORBANE', { parents, births: [{ date: '1981-06-09', place: 'Kaolack' }] })

const viewport = { width: 360, height: 640 }
const officer = await openDesk({ viewport })
const supervisor = await seated('deuxieme.ligne', { role: 'supervisor', viewport })
const [desk, office] = [officer.page, supervisor.page]
after(() => assert.deepEqual([...officer.wrong, ...supervisor.wrong], []))

const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const waitForRequest = (text) => desk.locator('#instruction').getByText(text).waitFor()
const scanPassport = (page, name, number) => scan(page, `${makeZone(name, number).join('\n')}\n`)
const openScreen = (page, at) => page.evaluate((at) => (location.hash = `#/${at}`), at)
const findRows = (hasText) => findRow(office, hasText)

async function expectLastSearch(cannotAnswer, fromDocument) {
  const last = (await officer.searches()).at(-1)
  assert.deepEqual([last.cannot_answer, last.from_document], [cannotAnswer?.map((what) => `${what}_of_traveller`), fromDocument])
}

async function inspect(page, name, options) {
  await shot(page, `unanswered-${name}`, options)
  await accessible(page, name)
  await fits(page, name)
}

async function fillFields(fields) {
  for (const [id, text] of Object.entries(fields)) await desk.locator(`#${id}`).fill(text)
}

async function confirmIdentity(page) {
  await page.getByRole('button', { name: same }).click()
  await page.getByLabel('Empreintes').check()
  await press(page, 'Enregistrer le verdict')
}

test('a namesake who can answer nothing is referred calmly, and the officer sees the entry only to confirm it', async () => {
  await scanPassport(desk, 'DIOP<<AMADOU', 'K51120374')
  await waitForRequest('Prenez le voyageur en photo.')
  await inspect(desk, '01-photo')
  await press(desk, 'Photo impossible')
  await waitForRequest('Demandez les noms de ses parents.')
  await press(desk, 'Saisir les parents')
  await desk.locator('#father').waitFor()
  const isInView = await desk.getByRole('button', { name: 'Ne peut pas répondre' }).evaluate((button) => {
    const { left, width, bottom } = button.getBoundingClientRect()
    return document.elementFromPoint(left + width / 2, bottom - 2) === button
  })
  assert.ok(isInView, 'the button needs scrolling')
  await fillFields({ father: 'inconnu', mother: '-' })
  await inspect(desk, '02-parents')
  await press(desk, fr.search)
  await desk.getByText(/n’est pas une réponse.*Ne peut pas répondre/).waitFor()
  await inspect(desk, '03-no-answer')
  await press(desk, 'Ne peut pas répondre')
  await waitForHeading(desk, 'Homonyme non écarté')
  await expectLastSearch(['photo', 'parents'])
  await inspect(desk, '04-unsettled')
  await press(desk, 'Envoyer en deuxième ligne')
  await desk.getByText(/jointes/).waitFor()
  assert.doesNotMatch(await desk.locator('body').innerText(), /Amadou DIOP|armé|Interpeller|withheld|Même personne/)
  await inspect(desk, '05-sent')

  await openScreen(office, 'second')
  await findRows('Homonyme non écarté').waitFor()
  await inspect(office, '06-queue')
  await findRows('Homonyme non écarté').click()
  await findStop(office).getByText('Homonyme non écarté').waitFor()
  for (const name of ['Nom du père', 'Nom de la mère']) await office.getByRole('row', { name }).getByText('Non comparé').waitFor()
  await inspect(office, '07-record')
  await confirmIdentity(office)
  await desk.locator('.lead').getByText('Peut être armé').waitFor()
  await inspect(desk, '08-awaits')
  await desk.locator('.lead').getByRole('link', { name: 'Comparer' }).click()
  await desk.locator('.shift').getByRole('heading', { name: 'Amadou DIOP' }).waitFor()
  await confirmIdentity(desk)
  await desk.locator('#instruction').getByText('Interpeller').waitFor()
  await openScreen(desk, 'search')
  await desk.locator('.lead .decision').getByRole('button').click()
  await press(desk, 'Voyageur suivant')
})

test('a traveller with only a year is not checked after one tap, and a later answer replaces its code', async () => {
  // On so short a list, the entry's very year would refer him.
  await fillFields({ name: 'Mamadou BA', year: '1990' })
  await press(desk, fr.search)
  await waitForRequest('Demandez sa date de naissance.')
  await expectLastSearch()
  await press(desk, 'Sans papiers, ne peut pas répondre')
  await waitForHeading(desk, 'N’a pas pu être vérifié')
  await expectLastSearch(['birth', 'document'])
  assert.deepEqual(await desk.locator('.lead .main').allInnerTexts(), ['Voyageur suivant'])
  await inspect(desk, '09-not-checked')
  await press(desk, 'Saisir la date de naissance')
  await fillFields({ day: '23', month: '9', year: '1961' })
  await press(desk, fr.search)
  await waitForHeading(desk, 'Aucune piste')
  await expectLastSearch(['document'])
  await press(desk, 'Voyageur suivant')
})

test('one parent is an answer, and neither codes nor marks pass to a traveller who is scanned or typed over', async () => {
  async function typeOver() {
    await press(desk, 'Corriger')
    await enterZone(desk, '')
    await desk.locator('details:has(#father)').evaluate((details) => (details.open = true))
    await fillFields({ name: 'Xavier Quintrell', father: 'Lamine' })
    await press(desk, fr.search)
  }
  for (const bringNext of [() => scanPassport(desk, 'QUINTRELL<<XAVIER', 'K40718265'), typeOver]) {
    await scanPassport(desk, 'DIOP<<AMADOU', 'K60938215')
    await press(desk, 'Photo impossible')
    await waitForRequest('Demandez les noms de ses parents.')
    await press(desk, 'Saisir les parents')
    assert.equal(await desk.getByLabel('Parents lus sur un document').isChecked(), false)
    await fillFields({ mother: 'Khady Sarr' })
    await desk.getByLabel('Parents lus sur un document').check()
    await press(desk, fr.search)
    await waitForHeading(desk, 'Aucune piste')
    await expectLastSearch(['photo'], ['parents'])
    await bringNext()
    await desk.locator('.lead #searched').getByText('Quintrell').waitFor()
    await expectLastSearch()
  }
  await press(desk, 'Voyageur suivant')
})

test('false parents undo no referral, and the second line sees that they were only stated', async () => {
  await desk.locator('details:has(#father)').evaluate((details) => (details.open = true))
  await fillFields({ name: 'Ismaila XORBANE', day: '9', month: '6', year: '1981', father: 'Lamine', mother: 'Khady Sarr' })
  await fillFields({ place: 'Kaolack' })
  await desk.getByLabel('Lieu lu sur un document').check()
  await press(desk, fr.search)
  await press(desk, 'Envoyer en deuxième ligne')
  await desk.getByText(/jointes/).waitFor()
  await desk.getByText('Indices et détails').click()
  assert.match(await desk.locator('.evidence').textContent(), /La filiation diffère\. Déclaré par le voyageur.*Même lieu de naissance\.$/)
  await press(desk, 'Voyageur suivant')
  await openScreen(office, 'second')
  await findRows('XORBANE').click()
  await office.getByRole('row', { name: /Nom du père.*déclaré.*Diffère/ }).waitFor()
  assert.doesNotMatch(await office.getByRole('row', { name: 'Lieu de naissance' }).innerText(), /déclaré/)
  await openTab(office, 'Papiers du voyageur')
  await office.getByText('selon la seule parole du voyageur').waitFor()
  await office.locator('.comparison').scrollIntoViewIfNeeded()
  await inspect(office, '10-stated')
})

test('a question that is skipped on a dead link reaches the queue, Today and the shift, and answered ones do not', async () => {
  await scanPassport(desk, 'NDIAYE<<FATOU', 'K77120374')
  await waitForRequest('Demandez les noms de ses parents.')
  await desk.route('**/v1/skipped-leads', (route) => route.abort(), { times: 1 })
  await press(desk, 'Voyageur suivant')
  await desk.getByRole('dialog').getByText('notée comme laissée sans réponse').waitFor()
  await press(desk, 'Continuer quand même')
  await openScreen(office, 'second')
  const skipped = findRows('Question laissée sans réponse')
  await skipped.getByText('Fatou NDIAYE').waitFor()
  assert.equal(await skipped.count(), 1)
  await openScreen(office, 'today')
  await office.getByText(/Piste.: Fatou NDIAYE/).scrollIntoViewIfNeeded()
  await office.getByText('Question laissée sans réponse').waitFor()
  await inspect(office, '11-today')
  await openScreen(desk, 'shift')
  assert.equal(await desk.locator('dl div', { hasText: 'Pistes et questions laissées' }).locator('dd').innerText(), '1')
  await inspect(desk, '12-shift')
})

test('mending a typo skips no question, and typing another name does', async () => {
  const { page, context } = await openDesk({ viewport })
  // Reports that cannot leave stay on the device, where they are counted.
  await page.route('**/v1/skipped-leads', (route) => route.abort())
  const searches = [['Fatou NDIAYYE', fr.more, 0], ['Fatou Ndiaye', fr.more, 0], ['Xavier Quintrell', 'Aucune piste', 1]]
  for (const [name, heading, skips] of searches) {
    await page.locator('#name').fill(name)
    await press(page, fr.search)
    await waitForHeading(page, heading)
    assert.equal(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('skip:')).length), skips, name)
    await press(page, 'Corriger')
  }
  await context.close()
})

test('a supervisor who searches is not sent to the second line', async () => {
  await openScreen(office, 'search')
  await office.locator('#zone').waitFor()
  await scanPassport(office, 'NDIAYE<<FATOU', 'K88120374')
  await waitForHeading(office, fr.more)
  assert.doesNotMatch(await office.locator('.lead').innerText(), /(la|en) deuxième ligne/)
  await press(office, 'Ne peut pas répondre')
  await waitForHeading(office, 'Homonyme non écarté')
  assert.doesNotMatch(await office.locator('.lead').innerText(), /(la|en) deuxième ligne/)
  await inspect(office, '13-supervisor')
})

test('one word asks for the rest of the name, and the exact name of a bare entry is a namesake', async () => {
  await addEntry('Ibrahima NDIAYE')
  const { page, context, wrong } = await seated('un.mot', { viewport })
  await page.locator('#name').fill('Ndiaye')
  await press(page, fr.search)
  await page.getByRole('button', { name: 'N’a qu’un seul nom' }).waitFor()
  await inspect(page, '15-one-word')
  await press(page, 'N’a qu’un seul nom')
  await waitForHeading(page, 'Aucune piste')
  await press(page, 'Corriger')
  await page.locator('#name').fill('Ibrahima Ndiaye')
  await press(page, fr.search)
  await waitForHeading(page, 'Homonyme non écarté')
  assert.doesNotMatch(await page.locator('body').innerText(), /armé|Interpeller/)
  await inspect(page, '16-exact-name')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an entry says when its person would go free by lying', async () => {
  // On a short list the name refers its bearer whatever she says, so common names first use up the budget's room.
  const names = ['Mamadou', 'Moussa', 'Ousmane', 'Abdoulaye', 'Cheikh', 'Aminata', 'Awa', 'Oumar']
    .flatMap((given) => ['NDIAYE', 'DIOP', 'FALL', 'DIALLO', 'SOW'].map((surname) => `${given} ${surname}`))
  const file = join(world.cluster.dir, 'common.csv')
  await writeFile(file, ['Nom;Dossier', ...names.map((name, i) => `${name};${i + 1}/26`)].join('\n'))
  const end = `${new Date().getFullYear() + 1}-06-01`
  const fields = ['category=smuggler', 'action=arrest', 'legal_basis=test', 'offence=test', `expires_at=${end}`]
  await world.cluster.vigie('import', 'file', file, ...fields.flatMap((field) => ['--set', field]))
  await openScreen(office, 'entries')
  await office.getByRole('row', { name: /Fatou NDIAYE.*Passerait en mentant/ }).waitFor()
  assert.equal(await office.getByText('Passerait en mentant').count(), 1)
  await office.getByRole('link', { name: 'Fatou NDIAYE' }).click()
  await office.getByText(/En mentant.*Une photo ou une date de naissance complète/).scrollIntoViewIfNeeded()
  await inspect(office, '14-entry')
})
