// A man with two warrants and his namesake go from the desk to the court, on phones.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, press, shot, visit } from './browser.js'
import { portraits } from './cluster.js'
import { ask, printCourtFile, printHandover } from './printed.js'
import { chooseInMenu, findBanner, findStop, same } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { liftEntry, seated, world } from './world.js'

const { cluster } = world
const phone = { width: 360, height: 740 }
const seats = [
  await seated('guichet', { viewport: phone }),
  await seated('chef.poste', { role: 'supervisor', viewport: phone }),
  await seated('greffe', { role: 'administrator' }),
]
const [desk, office, admin] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))
await office.evaluate(() => (window.print = () => {}))

// Both men need good portraits, which the usual entries have.
for (const { id } of (await (await ask(admin, 'entries')).json()).items) await liftEntry(id)
const person = { action: 'arrest', names: [{ kind: 'primary', full: 'Samba WEXOLAR' }], births: [{ date: '1972-06-09' }] }
const bare = await cluster.entry({ ...person, case_reference: 'Dakar 12', warnings: ['armed'] })
const pictured = await cluster.entry({ ...person, case_reference: 'Kolda 7', same_person_as: bare.id }, portraits[2])
await cluster.vigie('document', 'add', 'B20481937', '--issuer', 'UTO', '--status', 'stolen', '--reported', '2026-03-01',
  '--reference', 'PV 3', '--specimen')

const read = async (id) => (await ask(office, `adjudications/${id}`)).json()
const otherFace = 'Visage différent de la fiche'

/** Checks that nothing hides an element on the screen as it is. */
async function checkInView(element) {
  await element.waitFor()
  assert.ok(await element.evaluate((e) => {
    const { x, y, width, height } = e.getBoundingClientRect()
    return e.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  }), `${element} is out of view`)
}

async function look(page, name) {
  await shot(page, `evidence-${name}`)
  await accessible(page, name)
}

async function search(number, photo) {
  await visit(desk, 'search')
  await desk.setInputFiles('input[type=file]', photo)
  await scan(desk, makeZone('WEXOLAR<<SAMBA', number, { born: '720609' }).join('\n'))
  await desk.getByRole('heading', { name: '1 piste à vérifier' }).waitFor()
  await desk.waitForFunction(() => [...document.querySelectorAll('.card .pair img')].filter((i) => i.naturalWidth > 0).length === 2)
  assert.equal(await desk.locator('.card').count(), 1)
}

/** Presses a button that gives a verdict, and returns the record of the warrant with the photo. */
async function give(button) {
  const sent = desk.waitForResponse((r) => r.url().endsWith('/adjudications') && r.request().postDataJSON().entry_id === pictured.id)
  await press(desk, button)
  return (await (await sent).json()).id
}

async function chooseVerdict(page, name) {
  await page.getByRole('button', { name }).first().click()
  await page.getByLabel('Entretien').check()
}

async function goOn() {
  await press(desk, 'Voyageur suivant')
  await desk.getByRole('heading', { name: 'Voyageur', exact: true }).waitFor()
}

let wanted, namesake

test('one verdict at the desk rules a namesake out on both warrants', async () => {
  await search('K51120374', portraits[0])
  await look(desk, 'desk-namesake')
  await checkInView(desk.getByText(otherFace))
  await chooseVerdict(desk, 'Autre personne')
  const second = desk.waitForResponse((r) => r.url().endsWith('/adjudications') && r.request().postDataJSON().entry_id === bare.id)
  await give('Enregistrer le verdict')
  assert.equal((await (await second).json()).status, 'not_same_person')
  await goOn()
})

test('the face and the order come before a reported document', async () => {
  await search('B20481937', portraits[2])
  await shot(desk, 'evidence-desk-wanted')
  await checkInView(desk.locator('.card .pair figure').last())
  await checkInView(desk.getByText('Interpeller').first())
  await checkInView(desk.getByText('Document signalé, non vérifié'))
  wanted = await give('Envoyer en deuxième ligne')
  await desk.getByText('Données du voyageur jointes').first().waitFor()
  await goOn()
  for (const { id } of (await read(wanted)).stop.leads) assert.equal((await read(id)).steps.length, 1)
})

test('an officer who confirms another face is asked why, and need not answer', async () => {
  await search('K51120374', portraits[0])
  await chooseVerdict(desk, same)
  await desk.getByLabel('Pourquoi confirmer malgré un visage différent').waitFor()
  await look(desk, 'desk-question')
  namesake = await give('Enregistrer le verdict sans explication')
  await desk.getByText('Données du voyageur jointes').waitFor()
  await goOn()
})

test('the queue tells the two apart, and opens the warrant with the photo', async () => {
  await visit(office, 'second')
  const findCard = (id) => office.locator(`a.entry[href$="${id}"]`)
  await findCard(namesake).getByText('Visage différent').waitFor()
  await findCard(wanted).getByText('Visage proche').waitFor()
  await look(office, 'queue')
  await findCard(namesake).click()
  await office.locator('.record .comparison', { hasText: 'Concorde' }).waitFor()
  await checkInView(office.getByRole('row', { name: otherFace }))
  await look(office, 'record-namesake')
})

test('both papers say against what and why he was confirmed', async () => {
  await chooseVerdict(office, same)
  await office.getByLabel('Pourquoi confirmer').fill('Photo vieille de vingt ans')
  await look(office, 'record-question')
  await press(office, 'Enregistrer le verdict')
  await findBanner(office, 'Interpeller').waitFor()
  await desk.locator('.referral-notice').getByText(otherFace).waitFor()
  await look(desk, 'notice')
  const sheet = await printHandover(office, namesake)
  assert.equal(sheet.sheets, 1)
  for (const text of [sheet.text, (await printCourtFile(admin, namesake)).firstPage]) {
    assert.deepEqual([otherFace, 'Photo vieille de vingt ans', 'aucune explication'].filter((part) => !text.includes(part)), [])
  }
})

test('an auditor lists the confirmation against the face, and opens its record', async () => {
  const { page, context, wrong } = await seated('aida.audit', { role: 'auditor', viewport: phone })
  await page.getByRole('tab', { name: 'Confirmés malgré un visage différent' }).click()
  const rows = page.getByRole('row', { name: /chef\.poste/ })
  await rows.first().waitFor()
  const links = await page.getByRole('table').getByRole('link').evaluateAll((all) => all.map((link) => link.hash))
  assert.ok(links.includes(`#/second/${namesake}`) && !links.includes(`#/second/${wanted}`), String(links))
  assert.doesNotMatch(await page.getByRole('table').innerText(), /WEXOLAR/)
  await look(page, 'against-face')
  await rows.first().getByRole('link').click()
  await findStop(page).getByText((await read(namesake)).stop.ticket).first().waitFor()
  await findStop(page).getByText(/Visage différent/).first().waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a printed handover is offered for the record, and calls no unexamined document stolen', async () => {
  // While the namesake is held as the same man, the order would be to call the owner.
  await ask(office, `adjudications/${namesake}/verdicts`, { verdict: 'possible' })
  await ask(office, `adjudications/${namesake}/verdicts`, { verdict: 'not_same_person', grounds: ['fingerprints'] })
  await visit(office, `second/${wanted}`)
  await office.locator('.record .comparison', { hasText: 'B20481937' }).waitFor()
  await look(office, 'record-wanted')
  for (const page of [office, admin]) await ask(page, `adjudications/${wanted}/verdicts`, { verdict: 'confirmed', grounds: ['interview'] })
  await ask(office, `adjudications/${wanted}/follow-ups`, { measure: 'arrested' })
  await findBanner(office, 'Interpellation').waitFor()
  await press(office, 'Remettre à une autorité')
  await press(office, 'Noter et imprimer')
  await office.getByText('Nommez l’autorité').waitFor()
  await press(office, 'Annuler')
  await chooseInMenu(office, 'Imprimer la remise')
  await office.getByLabel('Autorité destinataire').fill('Gendarmerie de Rosso')
  await press(office, 'Imprimer la remise')
  await press(office, 'Noter cette remise')
  await findStop(office).getByRole('link', { name: 'Non vérifié' }).waitFor()
  await look(office, 'handed-over')
  assert.equal((await read(wanted)).view.held_by, 'Gendarmerie de Rosso')
  for (const text of [(await printHandover(office, wanted)).text, (await printCourtFile(admin, wanted)).firstPage]) {
    assert.match(text, /Document non vérifié[^]*Visage très proche/)
    assert.doesNotMatch(text, /Document volé|malgré/)
  }
  await visit(office, 'second/decided')
  const outcome = await office.locator('tbody td:last-child').first().boundingBox()
  assert.ok(outcome.x + outcome.width <= phone.width)
  await shot(office, 'evidence-decided', { fullPage: true })
})
