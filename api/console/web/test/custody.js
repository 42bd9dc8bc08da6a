// A man with two warrants and every warning goes from the desk to the court, and is handed over, handed on and lost on the way.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, test } from 'node:test'
import { promisify } from 'node:util'
import { accessible, press, shot, visit } from './browser.js'
import { binary, portraits, root } from './cluster.js'
import { ask, paper, printCourtFile, printHandover } from './printed.js'
import { phone } from './sizes.js'
import { chooseInMenu, findBanner, findRow, findStop, same } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { seated, world } from './world.js'

const { cluster } = world
const seats = [
  await seated('moussa', { viewport: phone }),
  await seated('binta', { role: 'supervisor', viewport: phone }),
  await seated('fatou', { role: 'administrator' }),
]
const [desk, office, admin] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))
await office.evaluate(() => (window.print = () => {}))

/** What a reader must find of each kind of warning. */
const warnings = {
  specimen: 'SPÉCIMEN', armed: 'Peut être armé', violent: 'Peut être violent', escape_risk: 'Risque de fuite', minor: 'est mineure',
  stolen_document: 'Document perdu ou volé', reported_document: 'Document non vérifié', caveat: 'Usage policier seulement',
  already_arrested: 'sous cette identité', awaits_review: 'reste à contrôler',
}
const ofDesk = Object.keys(warnings).filter((kind) => kind !== 'minor' && kind !== 'awaits_review')

const person = { action: 'arrest', names: [{ kind: 'primary', full: 'Samba WEXOLAR' }], births: [{ date: '1972-06-09' }] }
const bare = await cluster.entry({
  ...person, case_reference: 'Dakar 12', offence: 'Trafic de migrants par mer', legal_basis: 'Mandat d’arrêt 12/2026', warnings: ['armed'],
  documents: [{ type: 'passport', number: 'B20481937', issuer: 'UTO', status: 'stolen' }],
})
const pictured = await cluster.entry({
  ...person, case_reference: 'Kolda 7', offence: 'Faux documents', legal_basis: 'Mandat d’amener 7/2026', same_person_as: bare.id,
  warnings: ['violent', 'escape_risk'], caveats: [warnings.caveat],
}, portraits[3])
await cluster.vigie('document', 'add', 'B20481937', '--issuer', 'UTO', '--status', 'revoked', '--reported', '2026-03-01',
  '--reference', 'PV 3', '--specimen')

const confirm = (page, id) => ask(page, `adjudications/${id}/verdicts`, { verdict: 'confirmed', grounds: ['interview'] })

async function search(number, photo) {
  await desk.setInputFiles('input[type=file]', photo)
  await scan(desk, makeZone('WEXOLAR<<SAMBA', number, { born: '720609' }).join('\n'))
}

/** Refers the traveller, and returns his records on the two warrants. */
async function refer() {
  const sent = desk.waitForResponse('**/v1/adjudications')
  await press(desk, /envoyer en deuxième ligne/i)
  const { stop } = await (await sent).json()
  await desk.getByText('Données du voyageur jointes').first().waitFor()
  await press(desk, 'Voyageur suivant')
  return [bare, pictured].map((entry) => stop.leads.find((lead) => lead.entry_id === entry.id).id)
}

async function findOnScreen(element, kinds) {
  for (const kind of kinds) await element.getByText(warnings[kind]).first().waitFor()
}

/** Looks for warnings on the record, on the command line and on both papers. */
async function findEverywhere(id, kinds) {
  await visit(office, `second/${id}`)
  await findOnScreen(findStop(office), kinds)
  const texts = {
    'command line': (await promisify(execFile)(binary, ['hit', 'show', id, '--lang', 'fr'], { env: cluster.env })).stdout,
    'handover': (await printHandover(office, id)).text,
    'court file': (await printCourtFile(admin, id)).firstPage,
  }
  for (const [surface, text] of Object.entries(texts)) {
    assert.deepEqual(kinds.filter((kind) => !text.includes(warnings[kind])), [], `${surface}:\n${text}`)
  }
}

async function confirmByFace(page) {
  await page.waitForFunction(() => [...document.querySelectorAll('.record .pair img')].filter((i) => i.naturalWidth > 0).length === 2)
  await shot(page, `custody-compare-${page === desk ? 'officer' : 'supervisor'}`)
  await page.getByRole('button', { name: same }).click()
  await page.getByLabel('Visage comparé').check()
  await Promise.all([page.waitForResponse((r) => /(adjudications|verdicts)$/.test(r.url())), press(page, 'Enregistrer le verdict')])
}

async function handOver(recipient, isAgain = false) {
  await (isAgain ? chooseInMenu(office, 'Remettre à une autre autorité') : press(office, 'Remettre à une autorité'))
  await office.getByLabel('Autorité destinataire').fill(recipient)
  await press(office, 'Noter et imprimer')
  await office.locator('#printed main', { hasText: recipient }).waitFor({ state: 'attached' })
}

let records

test('this test knows every kind of warning', async () => {
  const contract = await readFile(join(root, 'api/openapi.yaml'), 'utf8')
  const kinds = contract.match(/ StopWarning:\n([^]*?)Kinds may be added/)[1].match(/(?<=`)\w+(?=`)/g)
  // These need a clearance, a changed alert, a partner, a later clock or a restore: see case.test.js, decisions.test.js and the Go tests.
  const elsewhere = ['cleared_document', 'action_changed', 'own_national', 'overdue', 'history_gap']
  const marks = kinds.slice(kinds.indexOf('stolen_machine')) // TestEachMarkIsOnEachView brings those about.
  assert.deepEqual(Object.keys(warnings), kinds.filter((kind) => !elsewhere.includes(kind) && !marks.includes(kind)))
})

test('the desk is shown who waits', async () => {
  await search('K51120374', portraits[3])
  const [earlier] = await refer()
  await search('B20481937', portraits[3])
  await desk.locator('.same-traveller button', { hasText: 'WEXOLAR SAMBA' }).locator('img').waitFor()
  await shot(desk, 'custody-same-traveller')
  records = await refer()
  for (const page of [office, admin]) await confirm(page, earlier)
  await ask(office, `adjudications/${earlier}/follow-ups`, { measure: 'handed_over' })
})

test('both who confirm see every warning and the photo of the other warrant', async () => {
  await visit(office, 'second')
  await office.reload() // Another stop's arrest changes no card that is already in the queue.
  await findOnScreen(office.locator('a.entry[data-group=waiting]'), ofDesk)
  await office.evaluate(() => (window.print = () => {}))
  await visit(office, `second/${records[0]}`)
  await office.getByRole('tab', { name: 'Mandats · 2' }).waitFor()
  await confirmByFace(office)
  await visit(desk, `shift/${records[0]}`)
  await findOnScreen(findStop(desk), ofDesk)
  await confirmByFace(desk)
  // Now two men are held as one, and the other's arrest must not read as this one's.
  for (const id of records) await findEverywhere(id, ofDesk.filter((kind) => kind !== 'already_arrested'))
  assert.equal(await findStop(office).getByText(warnings.already_arrested).count(), 0)
})

test('the papers of both warrants tell one custody, with its error', async () => {
  await visit(office, 'second')
  await visit(office, `second/${records[0]}`)
  await handOver('Douane')
  await press(office, /Erreur/)
  await office.getByLabel('Motif de l’erreur').fill('Mauvais dossier')
  await accessible(office, 'custody')
  await press(office, 'Marquer comme erreur')
  await findBanner(office, 'Deux voyageurs').waitFor()
  await handOver('Hôpital régional')
  await handOver('Gendarmerie de Rosso', true)
  await shot(office, 'custody-measures', { fullPage: true })

  const sheet = await printHandover(office, records[0])
  assert.deepEqual([sheet.sheets, await paper.locator('img').count()], [1, 2])
  assert.match(sheet.text, /Kolda 7 · Faux documents · Mandat d’amener/)
  const listDigests = (text) => [...new Set(text.match(/([0-9a-f]{4} ){9}[0-9a-f]{4}/g))].sort()
  assert.equal(listDigests(sheet.text).length, 4)
  for (const id of records) {
    const { text, firstPage } = await printCourtFile(admin, id)
    assert.equal(await paper.locator('.faces img').count(), 2)
    const facts = ['Samba WEXOLAR', 'Dakar 12', 'Kolda 7', 'binta', 'moussa', 'Gendarmerie de Rosso', 'Signature']
    assert.deepEqual(facts.filter((fact) => !firstPage.includes(fact)), [])
    assert.deepEqual(listDigests(text), listDigests(sheet.text))
    assert.match(text.split('Annexe C')[1], /verdict : confirmé[^]*verdict : confirmé[^]*notée par erreur[^]*à Gendarmerie de Rosso/)
  }
})

test('an escape calls for a review, and for a new entry', async () => {
  await cluster.vigie('entry', 'withdraw', bare.id, '--kind', 'executed', '--reason', 'Remis à la gendarmerie')
  await chooseInMenu(desk, 'Noter une évasion')
  await press(desk, 'Noter cette suite')
  await findOnScreen(findStop(desk), ['awaits_review'])
  await findEverywhere(records[1], ['awaits_review'])
  await press(office, 'J’ai contrôlé cette suite')
  await office.getByText('Contrôlé par binta').waitFor()
  await visit(admin, 'today')
  await admin.getByRole('link', { name: /WEXOLAR.*SPÉCIMEN/ }).first().waitFor()
  const { list_again } = await (await ask(admin, 'stops')).json()
  assert.ok(list_again.some((stop) => stop.escaped))
  await admin.getByRole('link', { name: 'Par poste' }).click()
  await admin.getByText(/Sans compter 2 spécimens/).waitFor()
  const { rows } = await cluster.vigie('statistics', '--exact')
  assert.deepEqual([rows.at(-1).confirmed, rows.at(-1).specimens], [0, 2])
})

test('a minor is called a minor', async () => {
  const births = [{ date: `${new Date().getUTCFullYear() - 15}-01-01` }]
  const child = await cluster.entry({ action: 'arrest', names: [{ kind: 'primary', full: 'Ilo QUAZTREB' }], births })
  assert.ok(child.warnings.some(({ code }) => code === 'minor'))
  await ask(desk, 'match', { names: [{ full: 'Ilo QUAZTREB' }], purpose: 'border_check', reason: 'passage', min_index: child.index })
  await visit(office, 'second')
  const card = findRow(office, 'allez chercher l’enfant')
  await findOnScreen(card, ['minor'])
  assert.doesNotMatch(await card.innerText(), /discret|remarquer/)
  const id = (await card.getAttribute('href')).split('/').at(-1)
  for (const page of [office, admin]) await confirm(page, id)
  await findEverywhere(id, ['minor'])
})
