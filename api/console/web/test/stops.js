// Three travellers wait at once, two on one entry and one with two warrants. Everybody works on the smallest phone.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, press, shot, visit } from './browser.js'
import { portraits } from './cluster.js'
import { laptop, phone } from './sizes.js'
import { another, findBanner, findRow, findStop, same } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { seated, world } from './world.js'

const { cluster } = world
await cluster.ensureSecondNode()
/** What is left of the phone at 130 % zoom. */
const zoomed = { width: 277, height: 431 }
const seats = [
  await seated('moussa', { viewport: phone }),
  await seated('aissata', { viewport: phone }),
  await seated('binta', { role: 'supervisor', viewport: phone }),
]
const [desk, colleague, office] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))

const listPerson = (full, date, fields, photo) =>
  cluster.entry({ action: 'arrest', names: [{ kind: 'primary', full }], births: [{ date }], ...fields }, photo)
await listPerson('Modou DRAZKOVEL', '1987-03-14', { warnings: ['armed'], contact: 'Permanence, 800 00 17' }, portraits[3])
await listPerson('Lamine VORLAXE', '1979-11-23')
const warrants = [
  await listPerson('Samba WEXOLAR', '1972-06-09', { case_reference: 'Dakar 12' }),
  await listPerson('Samba WEXOLAR', '1972-06-09', { case_reference: 'Kolda 7', warnings: ['violent'] }),
]
await cluster.vigie('entry', 'link', warrants[0].id, '--same-person-as', warrants[1].id, '--reason', 'Mêmes empreintes')

let taps = 0
for (const page of [colleague, office]) {
  await page.exposeFunction('countTap', () => taps++)
  await page.evaluate(() => {
    addEventListener('pointerdown', () => globalThis.countTap())
    window.print = () => (globalThis.hasPrinted = true)
  })
}

const read = (page, path) => page.request.get(`${world.url}/v1/${path}`)
const findCard = ({ ticket }) => findRow(office, ticket)
const findBand = (page, { ticket }) => page.locator('.referral-notice', { hasText: ticket })

async function refer(name, number, born, photo) {
  if (photo) await desk.setInputFiles('input[type=file]', photo)
  await scan(desk, makeZone(name.replace(' ', '<<'), number, { born }).join('\n'))
  const sent = desk.waitForResponse('**/v1/adjudications')
  await press(desk, /envoyer en deuxième ligne/i)
  const { id, stop: { ticket } } = await (await sent).json()
  await desk.getByText('Données du voyageur jointes').first().waitFor()
  await desk.getByText(ticket).first().waitFor()
  await press(desk, 'Voyageur suivant')
  return { id, name, ticket }
}

async function giveVerdict(page, name, ground) {
  await page.getByRole('button', { name }).click()
  await page.getByLabel(ground).check()
  await shot(page, `stops-verdict-${page === office ? 'supervisor' : 'officer'}-${ground.slice(0, 6)}`)
  assert.equal(await page.getByLabel('Visage comparé').count(), Math.min(1, await page.locator('.pair').count()))
  await press(page, 'Enregistrer le verdict')
}

/** Fails unless the elements are wholly on the screen, with nothing over them. */
async function assertInSight(elements, where) {
  await elements.first().waitFor()
  const hidden = await elements.evaluateAll((all) => all.filter((element) => {
    const { left, width, top, bottom } = element.getBoundingClientRect()
    return [top + 2, bottom - 2].some((y) => !element.contains(document.elementFromPoint(left + width / 2, y)))
  }).map((element) => element.textContent || element.className))
  assert.deepEqual(hidden, [], where)
}

async function assertCompares(page, traveller, where) {
  await page.locator('.record > header', { hasText: traveller.ticket }).getByText(traveller.name).waitFor()
  await page.waitForFunction(() => [...document.querySelectorAll('.pair img')].filter((i) => i.naturalWidth > 0).length === 2)
  await shot(page, `stops-${where}-opened`)
  await assertInSight(page.locator('.record').locator('.who, .frame, tbody tr:first-child'), where)
}

async function inspect(page, name) {
  await page.evaluate(() => scrollTo(0, 0))
  for (const size of [laptop, zoomed, phone]) {
    await page.setViewportSize(size)
    await shot(page, `stops-${name}-${size.width}`)
    const wider = await page.evaluate(() => (document.documentElement.scrollWidth <= innerWidth ? [] : [...document.querySelectorAll('*')])
      .filter((e) => e.getBoundingClientRect().right > innerWidth).map((e) => `${e.tagName} ${e.className}`))
    assert.deepEqual(wider, [], `${name} overflows ${size.width} px`)
    const warning = page.locator('.warnings .mark:visible').first()
    if (size === zoomed && name.endsWith('today')) await warning.scrollIntoViewIfNeeded()
    await assertInSight(warning, `${name} at ${size.width} px`)
  }
  await accessible(page, name)
}

/** Records the handover and prints its page, whose text it returns. */
async function handOver(page, isCutOff) {
  await page.evaluate(() => (globalThis.hasPrinted = false))
  await press(page, 'Remettre à une autorité')
  await page.keyboard.type('Parquet de Saint-Louis')
  if (isCutOff) await page.getByLabel('J’ai appelé le service signalant').check()
  await shot(page, `stops-handover-${page === office ? 'supervisor' : 'officer'}`)
  const [sent] = await Promise.all([page.waitForRequest('**/follow-ups'), press(page, 'Noter et imprimer')])
  assert.equal(Boolean(sent.postDataJSON().validity_checked), isCutOff)
  await page.waitForFunction(() => globalThis.hasPrinted)
  return page.locator('#printed main').textContent()
}

async function finishThreeStops(isCutOff) {
  const link = isCutOff ? 'cut' : 'live'
  const innocent = await refer('DRAZKOVEL MAMADOU', 'K51120374', '870314')
  const armed = await refer('DRAZKOVEL MODOU', 'P73019462', '870314', portraits[3])
  const twice = await refer('WEXOLAR SAMBA', 'B20481937', '720609')
  await visit(office, 'second')
  await office.getByRole('heading', { name: '3 voyageurs' }).waitFor()
  for (const traveller of [twice, armed, innocent]) {
    await findCard(traveller).scrollIntoViewIfNeeded()
    await findCard(traveller).getByText(traveller.name, { exact: true }).waitFor()
  }
  assert.match(await findCard(twice).innerText(), /Peut être violent/)
  await inspect(office, `${link}-1-queue`)

  taps = 0
  await findCard(armed).click()
  await assertCompares(office, armed, `${link}-2-record`)
  await inspect(office, `${link}-2-record`)
  assert.equal(await office.locator('main').getByText(/coupé/i).count(), Number(isCutOff))
  await office.setViewportSize({ width: 1366, height: 860 })
  await office.setViewportSize(phone)
  await giveVerdict(office, same, 'Visage comparé')
  await findBand(colleague, armed).locator('img').waitFor()
  assert.equal(await findBand(colleague, armed).getByRole('button').count(), 0, 'a request to confirm can be put away')
  await inspect(colleague, `${link}-3-band`)
  await findBand(colleague, armed).getByRole('link', { name: 'Comparer' }).click()
  await assertCompares(colleague, armed, `${link}-4-confirmation`)
  await inspect(colleague, `${link}-4-confirmation`)
  await giveVerdict(colleague, same, 'Visage comparé')
  await office.locator('.record [data-order=act]', { hasText: 'Interpeller' }).waitFor()
  assert.doesNotMatch(await findStop(office).innerText(), /Si c’est confirmé/)
  await inspect(office, `${link}-5-hit`)
  assert.match(await handOver(office, isCutOff), /P73019462/)
  assert.equal(taps, isCutOff ? 11 : 10, 'without a link, one more tap notes the owner’s word')

  // One comparison each counts for both warrants, and whoever is held goes before those who have waited longer.
  await visit(office, 'second')
  await findCard(twice).click()
  await giveVerdict(office, same, 'Empreintes')
  await visit(colleague, 'shift')
  await colleague.locator('main li', { hasText: twice.ticket }).getByRole('link', { name: 'Comparer' }).waitFor()
  await inspect(colleague, `${link}-6-shift`)
  await colleague.getByRole('link', { name: 'Comparer' }).click()
  await giveVerdict(colleague, same, 'Empreintes')
  for (const screen of ['today', 'second']) {
    await visit(office, screen)
    const first = office.locator(`main.${screen === 'today' ? 'today' : 'queue'} a.entry`).first()
    await first.and(office.locator('[data-group=held]')).getByText(twice.name, { exact: true }).waitFor()
    assert.equal(await first.locator('.mark').first().innerText(), 'Interpeller')
    await inspect(office, `${link}-7-${screen}`)
  }
  const listPresent = async () => (await (await read(office, 'adjudications?at_post=true')).json()).items.map((a) => a.status).sort()
  assert.deepEqual(await listPresent(), ['confirmed', 'confirmed', 'possible'])
  assert.match(await handOver(colleague, isCutOff), /B20481937/)
  await visit(colleague, 'search')

  // An officer reads nothing of the entry unless he is asked to confirm, and nothing of a traveller who has left.
  const readInnocent = () => read(colleague, `adjudications/${innocent.id}/attachment`)
  const { traveller, comparison } = await (await readInnocent()).json()
  assert.deepEqual([traveller.names, comparison], [[innocent.name], undefined])
  await findCard(innocent).click()
  await giveVerdict(office, another, 'Entretien')
  const dismissal = /^DRAZKOVEL MAMADOU\s+№ \S+[^]*poursuivez le contrôle normal[^]*Personne fichée.: Modou DRAZKOVEL/
  assert.match(await findBand(desk, innocent).innerText(), dismissal)
  await shot(desk, `stops-${link}-8-dismissed`)
  await press(desk, 'J’ai lu')
  assert.equal((await readInnocent()).status(), 403)
  await office.getByRole('heading', { name: 'Aucun voyageur en deuxième ligne' }).waitFor()
  assert.deepEqual(await listPresent(), [])
  for (const { page } of seats) {
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /DRAZKOVEL|WEXOLAR/i)
  }
}

test('three travellers each come to the right end, the first in ten taps', () => finishThreeStops(false))

test('three travellers each come to the right end at a post that is cut off', async () => {
  // While the first prisoners are in custody, a warning of their arrests would stand above the photos.
  for (const { id } of (await (await read(office, 'adjudications?status=confirmed')).json()).items) {
    const request = { data: { measure: 'released' }, headers: { Origin: world.url } }
    assert.ok((await office.request.post(`${world.url}/v1/adjudications/${id}/follow-ups`, request)).ok())
  }
  await cluster.stop(1)
  for (const { page } of seats) await page.getByText('Sans liaison depuis').waitFor()
  await finishThreeStops(true)
})

test('an officer who disputes a confirmation without a link is told to keep the traveller', async () => {
  const traveller = await refer('VORLAXE LAMINE', 'C40917253', '791123')
  await visit(office, `second/${traveller.id}`)
  await findStop(office).getByText(traveller.ticket).waitFor()
  await giveVerdict(office, same, 'Empreintes')
  await visit(colleague, 'shift')
  const row = colleague.locator('main li', { hasText: traveller.ticket })
  await row.getByRole('link', { name: 'Comparer' }).click()
  await giveVerdict(colleague, 'Autre personne', 'Empreintes')
  await colleague.locator('.taken').waitFor()
  await findStop(colleague).getByText('Gardez le voyageur au poste').waitFor()
  await visit(colleague, 'shift')
  await row.getByText('Gardez le voyageur au poste').waitFor()
  await shot(colleague, 'stops-dissent')
  await findBanner(office, 'Un agent conteste').waitFor()
  await giveVerdict(office, another, 'Empreintes')
})

test('a lone officer records what he did, and on whose word', async () => {
  const { id, ticket } = await refer('DRAZKOVEL MODOU', 'P73019462', '870314')
  await visit(desk, 'shift')
  await desk.locator('main li', { hasText: ticket }).getByRole('link').first().click()
  await desk.getByLabel('J’ai agi sur un ordre').check()
  await press(desk, 'Noter l’interpellation')
  await desk.getByLabel('Qui a donné l’ordre').fill('la permanence')
  await shot(desk, 'stops-alone', { fullPage: true })
  await press(desk, 'Noter cette suite')
  await desk.getByText('Sur l’ordre de la permanence').waitFor()
  await visit(office, 'second')
  await findCard({ ticket }).getByText('reste à contrôler').waitFor()
  assert.equal((await (await read(office, `adjudications/${id}`)).json()).status, 'possible')
})
