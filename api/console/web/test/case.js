// Two men are held as one, an alert is raised after a sighting, a cleared document has the listed face, and a passenger never comes.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, press, shot, visit } from './browser.js'
import { portraits } from './cluster.js'
import { findHappenings } from './person.js'
import { ask } from './printed.js'
import { laptop } from './sizes.js'
import { chooseInMenu, findBanner, findRow, findStop, findVerdict, same } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { liftEntry, seated, world } from './world.js'

const { cluster } = world
const seats = [
  await seated('guichet'),
  await seated('collegue'),
  await seated('chef.poste', { role: 'supervisor', viewport: laptop }),
  await seated('greffe', { role: 'administrator', viewport: laptop }),
  await seated('fichier', { role: 'keeper', viewport: laptop }),
  await seated('controle', { role: 'auditor', viewport: laptop }),
]
const [desk, colleague, office, admin, keeper, auditor] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))

// The stories need good portraits, which the usual entries have.
for (const { id } of (await (await ask(admin, 'entries')).json()).items) await liftEntry(id)

const otherFace = 'Visage différent de la fiche'
const read = async (id) => (await ask(office, `adjudications/${id}`)).json()
const findCard = ({ ticket }) => findRow(office, ticket)
const listPerson = (full, fields, photo) =>
  cluster.entry({ action: 'arrest', names: [{ kind: 'primary', full }], births: [{ date: '1972-06-09' }], ...fields }, photo)
const decide = (page, { id }, verdict) => ask(page, `adjudications/${id}/verdicts`, { verdict, grounds: ['interview'] })

async function look(page, name) {
  await accessible(page, name)
  await shot(page, `case-${name}`, { fullPage: true })
}

async function search(name, number, photo) {
  await visit(desk, 'search')
  if (photo) await desk.setInputFiles('input[type=file]', photo)
  await scan(desk, makeZone(name, number, { born: '720609' }).join('\n'))
  await desk.getByRole('heading', { name: '1 piste à vérifier' }).waitFor()
}

/** Gives a verdict at the desk by some steps, goes on to the next traveller, and returns the stop. */
async function send(steps) {
  const sent = desk.waitForResponse('**/v1/adjudications')
  await steps()
  const { stop } = await (await sent).json()
  await desk.getByText(stop.ticket).first().waitFor()
  await press(desk, 'Voyageur suivant')
  return { id: stop.record_id, ticket: stop.ticket }
}

const refer = () => send(async () => {
  await press(desk, /envoyer en deuxième ligne/i)
  await desk.getByText('Données du voyageur jointes').first().waitFor()
})

async function confirm(page) {
  await page.getByRole('button', { name: same }).click()
  await page.getByLabel('Entretien').check()
  await press(page, 'Enregistrer le verdict')
}

let pictured, namesake, wanted

test('the posts are told that two men are held as one, and may still record an arrest', async () => {
  pictured = await listPerson('Samba WEXOLAR', { case_reference: 'Dakar 12', contact: 'Permanence, 800 00 17' }, portraits[2])
  await listPerson('Samba WEXOLAR', { case_reference: 'Kolda 7', same_person_as: pictured.id })
  await search('WEXOLAR<<SAMBA', 'K51120374', portraits[0])
  namesake = await refer()
  await search('WEXOLAR<<SAMBA', 'B20481937', portraits[2])
  wanted = await refer()
  for (const stop of [namesake, wanted]) for (const page of [office, admin]) await decide(page, stop, 'confirmed')

  await visit(office, 'second')
  await office.locator('.list h2').first().filter({ hasText: 'Retenus comme une même personne · 2' }).waitFor()
  await findCard(namesake).first().filter({ hasText: 'Deux voyageurs pour une personne' }).waitFor()
  await office.locator(`a.entry[href$="${namesake.id}"]`).click()
  await findStop(office).getByRole('link', { name: wanted.ticket }).locator('img').waitFor()
  await office.locator('.comparison tr', { hasText: otherFace }).waitFor()
  await look(office, 'twice-record')
  await press(office, 'Noter l’interpellation')
  await press(office, 'Noter cette suite')
  await office.getByRole('heading', { name: 'Suite donnée' }).waitFor()
  await ask(office, `adjudications/${wanted.id}/follow-ups`, { measure: 'arrested' })

  await desk.locator('.referral-notice', { hasText: /Deux voyageurs pour une personne[^]*Un autre voyageur/ }).waitFor()
  await look(desk, 'twice-notice')
  await visit(desk, 'shift')
  await desk.locator('main li', { hasText: otherFace }).locator('.ticket', { hasText: namesake.ticket }).waitFor()
  await look(desk, 'twice-shift')
})

test('the keeper has one urgent task with both tickets, and sees the other face wherever he decides', async () => {
  await visit(keeper, 'today')
  const row = keeper.getByRole('link', { name: /WEXOLAR/ })
  await row.filter({ hasText: namesake.ticket }).filter({ hasText: wanted.ticket }).filter({ hasText: 'l’un est innocent' }).waitFor()
  assert.equal(await row.count(), 1)
  await look(keeper, 'twice-today')
  await row.click()
  await keeper.getByRole('alert').getByText('Deux voyageurs sont retenus').waitFor()
  assert.equal(await findHappenings(keeper).filter({ hasText: 'ticket' }).count(), 2)
  assert.match(await findHappenings(keeper).filter({ hasText: namesake.ticket }).innerText(), /Visage différent[^]*K51120374/)
  assert.equal(await findHappenings(keeper).getByRole('link').count(), 0)
  await look(keeper, 'twice-entry')

  await visit(keeper, `entries/due/${pictured.id}`)
  await keeper.getByRole('alert').getByText('Appelez les postes avant de décider').waitFor()
  await keeper.locator('.problem', { hasText: namesake.ticket }).getByText(otherFace).waitFor()
  await look(keeper, 'twice-review')
  await press(keeper, 'Retirer')
  const stop = keeper.getByRole('dialog').locator('.problem', { hasText: namesake.ticket })
  await stop.filter({ hasText: 'Un autre voyageur est retenu' }).getByText(otherFace).waitFor()
  await look(keeper, 'twice-end')
  await keeper.keyboard.press('Escape')
})

test('the namesake is freed, and an auditor still finds his confirmation against the face', async () => {
  await ask(office, `adjudications/${namesake.id}/verdicts`, { verdict: 'possible' })
  await decide(office, namesake, 'not_same_person')
  await ask(office, `adjudications/${namesake.id}/follow-ups`, { measure: 'released' })
  await office.getByRole('heading', { name: 'Retenus · 1' }).waitFor()
  await visit(keeper, 'today')
  await keeper.getByRole('link', { name: /WEXOLAR.*à clore ou à garder/ }).filter({ hasText: wanted.ticket }).waitFor()
  assert.equal(await keeper.getByRole('link', { name: /WEXOLAR/ }).count(), 1)

  await visit(auditor, 'second/decided')
  await auditor.getByRole('link', { name: wanted.ticket }).waitFor()
  await auditor.getByLabel('Issue').selectOption('against_face')
  await auditor.getByRole('link', { name: wanted.ticket }).waitFor({ state: 'detached' })
  await auditor.locator('tbody tr', { hasText: namesake.ticket }).getByText(otherFace).waitFor()
  await look(auditor, 'against-face')
  await auditor.getByRole('link', { name: namesake.ticket }).click()
  await findStop(auditor).getByText(otherFace).waitFor()
  await look(auditor, 'auditor-record')
})

test('an officer can only refer a cleared document that comes with the listed face', async () => {
  await listPerson('Awa ZORVANE', {}, portraits[1])
  await search('ZORVANE<<AWA', 'C77120011')
  const holder = await refer()
  await decide(office, holder, 'not_same_person')
  const until = new Date(Date.now() + 30 * 86_400_000).toISOString()
  await ask(office, `adjudications/${holder.id}/clearance`, { documents: ['C77120011'], until, reason: 'Homonyme, entendu au poste' })
  await search('ZORVANE<<AWA', 'C77120011', portraits[1])
  await desk.locator('.card').getByText('Le titulaire de ce document a été écarté').waitFor()
  assert.equal(await desk.locator('.card .offer button').count(), 0)
  await look(desk, 'doubt-desk')
  await visit(office, `second/${(await refer()).id}`)
  await findStop(office).getByText('Le titulaire de ce document a été écarté').waitFor()
  await office.locator('.comparison tr', { hasText: 'Visage très proche' }).waitFor()
  await press(office, 'Autres actions')
  await office.getByRole('menu').waitFor()
  assert.equal(await office.getByText('Le passager n’est pas venu').count(), 0)
  await office.keyboard.press('Escape')
  await look(office, 'doubt-record')
})

/** Has a person confirmed once, by the steps of sight, and then raises his alert to an arrest. */
async function raiseAlert(surname, number, sight) {
  const entry = await listPerson(`Lamine ${surname}`, { action: 'locate' })
  await search(`${surname}<<LAMINE`, number)
  const stop = await sight()
  await visit(admin, 'entries')
  await visit(admin, 'today')
  const sighting = admin.getByRole('link', { name: new RegExp(`${surname}.*Vu le .* à Rosso`) })
  assert.equal(await sighting.getAttribute('href'), `#/second/${stop.id}`)
  await look(admin, 'seen-today')
  const headers = { Origin: world.url, 'Content-Type': 'application/merge-patch+json', 'If-Match': `"${entry.revision}"` }
  const raised = await admin.request.patch(`${world.url}/v1/entries/${entry.id}`, { headers, data: { action: 'arrest' } })
  assert.ok(raised.ok(), await raised.text())
  return stop
}

test('the second line confirms a raised alert without opening the record again', async () => {
  await visit(office, 'second')
  const stop = await raiseAlert('VORLAXE', 'D10000001', () => send(() => confirm(desk)))
  await office.getByRole('heading', { name: /Fiches durcies/ }).waitFor()
  await findCard(stop).click()
  await findBanner(office, /Fiche durcie[^]*confirmer en deuxième ligne/).waitFor()
  await office.locator('.record .comparison').waitFor()
  assert.doesNotMatch(await findCard(stop).innerText(), /Interpeller/)
  assert.equal(await findStop(office).locator(':is(.outcome, .traveller)', { hasText: 'Interpeller' }).count(), 0)
  await look(office, 'raised-record')
  await visit(desk, 'shift')
  const own = desk.locator('main li', { hasText: stop.ticket })
  await own.getByText('Fiche durcie').waitFor()
  assert.equal(await own.getByRole('link', { name: /Comparer/ }).count(), 0)
  await confirm(office)
  await findBanner(office, 'Interpeller').waitFor()
  assert.deepEqual((await read(stop.id)).steps.map((step) => step.verdict), ['confirmed', 'confirmed'])
})

test('an officer confirms a raised alert that the second line had seen', async () => {
  const stop = await raiseAlert('DRAZKOVEL', 'D10000002', async () => {
    const referred = await refer()
    await decide(office, referred, 'confirmed')
    return referred
  })
  await visit(colleague, 'shift')
  await colleague.locator('main li', { hasText: stop.ticket }).getByRole('link', { name: /Comparer/ }).click()
  await colleague.getByRole('heading', { name: /Fiche durcie/ }).waitFor()
  assert.doesNotMatch(await colleague.locator('main').innerText(), /Interpeller/)
  assert.equal(await colleague.locator('.offer button').count(), 1)
  await look(colleague, 'raised-desk')
  await confirm(colleague)
  await colleague.locator('.decision', { hasText: 'Interpeller' }).waitFor()
})

test('passengers who did not come are closed from the manifest and at the second line', async () => {
  const names = ['KVORRAMBE', 'JAXTRUPP']
  const entries = [await listPerson('Issiaka KVORRAMBE'), await listPerson('Issiaka JAXTRUPP')]
  await visit(desk, 'manifest')
  const buffer = Buffer.from(['Nom;Prénom;Date de naissance', ...names.map((name) => `${name};Issiaka;09/06/1972`)].join('\n'))
  await desk.getByLabel('Choisir le fichier').setInputFiles({ name: 'bac.csv', mimeType: 'text/csv', buffer })
  await press(desk, 'Contrôler les voyageurs')
  await desk.getByText('2 voyageurs à orienter').waitFor()
  assert.equal(await desk.getByText('Le passager n’est pas venu').count(), 0)
  const records = []
  for (const name of names) {
    await desk.locator('.travellers').getByRole('link', { name }).click()
    const sent = desk.waitForResponse('**/v1/adjudications')
    await press(desk, 'Envoyer en deuxième ligne')
    records.push(await (await sent).json())
    await desk.getByRole('link', { name: 'Retour au manifeste' }).click()
  }
  const [first, second] = names.map((name) => desk.locator('.travellers li', { hasText: name }))
  await first.getByText('Le passager n’est pas venu').click()
  await look(desk, 'absent-manifest')
  await press(first, 'Noter qu’il n’est pas venu')
  await first.getByText('Personne ne l\'a vu').waitFor()

  await visit(office, `second/${records[1].id}`)
  await chooseInMenu(office, 'Le passager n’est pas venu')
  await look(office, 'absent-record')
  await press(office, 'Noter qu’il n’est pas venu')
  await findVerdict(office, 'Ne s’est pas présenté').waitFor()
  await second.getByText('Personne ne l\'a vu').waitFor()
  await look(desk, 'absent-closed')
  await look(office, 'absent-steps')

  // An officer alone has closed a strong lead, so the second line reviews that.
  await visit(office, `second/${records[0].id}`)
  await findStop(office).getByText(/raisons.: ne s’est pas présenté/).waitFor()
  await press(office, 'Approuver pour ces raisons')
  await findVerdict(office, /Ne s’est pas présenté[^]*Vous/).waitFor()
  for (const [i, { id }] of entries.entries()) {
    await visit(admin, `entries/${id}`)
    await findHappenings(admin).filter({ hasText: records[i].stop.ticket }).getByText('Un passager ne s\'est pas présenté').waitFor()
  }
  await findHappenings(admin).getByRole('link').click()
  await admin.locator('.record .ticket', { hasText: records[1].stop.ticket }).waitFor()
})

test('a hit on a reported document leads the keeper to that document', async () => {
  await cluster.vigie('document', 'add', 'E55000031', '--issuer', 'UTO', '--status', 'stolen', '--reported', '2026-03-01',
    '--reference', 'PV 3', '--specimen')
  await visit(desk, 'search')
  await scan(desk, makeZone('XOBUS<<AWA', 'E55000031', { born: '840517' }).join('\n'))
  const stop = await refer()
  for (const page of [office, admin]) if ((await read(stop.id)).status === 'possible') await decide(page, stop, 'confirmed')
  await visit(keeper, 'entries')
  await visit(keeper, 'today')
  await keeper.getByRole('link', { name: /Document signalé.*Vu le/ }).click()
  await keeper.getByText('E55000031').first().waitFor()
  await findHappenings(keeper).filter({ hasText: stop.ticket }).waitFor()
  await look(keeper, 'document')
})
