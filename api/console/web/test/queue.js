// The second line acts on the entry as it is now, and sees what the first line left.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, test } from 'node:test'
import { accessible, fits, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { another, findRow, same } from './stop.js'
import { liftEntry, seated, until, world } from './world.js'

/** Counts the notes that are played, and blocks sound until a click as a browser does that nobody drives. */
function watchSound() {
  globalThis.notes = 0
  OscillatorNode.prototype.start = () => globalThis.notes++
  OscillatorNode.prototype.stop = () => {}
  let state = 'suspended'
  Object.defineProperty(AudioContext.prototype, 'state', { get: () => state })
  AudioContext.prototype.resume = async function () {
    state = 'running'
    this.dispatchEvent(new Event('statechange'))
  }
}

const officer = await seated('moussa')
await officer.page.goto('about:blank') // The officer works through the API here.
const { page, wrong } = await seated('binta', {
  role: 'supervisor', viewport: sizes.desktop, hasTouch: false, clock: true, first: (page) => page.addInitScript(watchSound),
})
after(() => assert.deepEqual(wrong, []))

const button = (name) => page.getByRole('button', { name })
const row = (group, hasText) => page.locator(`a.entry[data-group=${group}]`, { hasText })
const visit = (id = '') => page.evaluate((id) => (location.hash = `#/second/${id}`), id)
const edit = (lead, change) => world.cluster.vigie('entry', 'edit', lead.entry_id, '--set', change)
const readRecord = async (id) => (await page.request.get(`${world.url}/v1/adjudications/${id}`)).json()
const record = page.locator('.record')

async function post(path, data) {
  const answer = await officer.page.request.post(`${world.url}/v1/${path}`, { data, headers: { Origin: world.url } })
  assert.ok(answer.ok(), await answer.text())
  return answer.status() === 204 ? null : answer.json()
}

let serial = 58203917
/** Lists a person, whom the officer then finds by name and passport. */
async function meet(full, fields = {}, photo = undefined) {
  const documents = [{ type: 'passport', number: `K${(serial += 1371113)}`, issuer: 'UTO' }]
  const names = [{ kind: 'primary', full }]
  const { id } = await world.cluster.entry({ names, documents, births: [{ date: '1979-04-23' }], action: 'arrest', ...fields }, photo)
  const probe = { names: [{ full }], documents, birth: { date: '1979-04-23' }, purpose: 'border_check', reason: 'Contrôle au bac' }
  return { entry_id: id, receipt: (await post('match', probe)).receipt }
}

async function give(lead, verdict = 'possible') {
  return (await post('adjudications', { ...lead, verdict, grounds: verdict === 'possible' ? [] : ['interview'] })).id
}

async function open(id, name) {
  await visit(id)
  await record.getByRole('heading', { name }).waitFor()
}

async function prepareConfirmation() {
  await button(same).click()
  await page.getByLabel('Entretien').check()
}

async function inspect(name) {
  await accessible(page, name)
  await fits(page, name)
  await shot(page, `queue-${name}`, { fullPage: true })
}

test('the queue puts danger first, sounds, and fetches a photo once and only in view', async () => {
  const last = await post('adjudications', { ...(await meet('Ysolde Brakvint', { action: 'locate' })), verdict: 'possible' })
  const traveller = { names: ['Ysolde Brakvint'], photos: [{ image: await readFile(portraits[3], 'base64') }] }
  const attachment = { data: { token: last.attach_token, traveller }, headers: { Origin: world.url }, failOnStatusCode: true }
  await officer.page.request.put(`${world.url}/v1/adjudications/${last.id}/attachment`, attachment)
  await give(await meet('Orlan Quezmatt'))
  await give(await meet('Pelagie Dwornix'))
  let looks = 0
  page.on('request', (request) => (looks += request.url().endsWith(`${last.id}/attachment`)))
  await page.setViewportSize({ width: 360, height: 300 })
  await visit()
  await page.reload()
  await page.getByText('Le navigateur bloque le son').click()
  await page.getByText('Le navigateur bloque le son').waitFor({ state: 'detached' })
  await row('waiting', 'Brakvint').waitFor()
  assert.equal(await page.evaluate(() => globalThis.notes), 0)
  await give(await meet('Tancrede Vulpizar', { warnings: ['armed'], parents: { mother: 'Awa SY' } }))
  assert.match(await row('waiting', 'Vulpizar').innerText(), /Rosso · \d+.min[^]*Peut être armé/)
  assert.match((await row('waiting').allInnerTexts()).join(), /Vulpizar[^]*Quezmatt[^]*Dwornix[^]*Brakvint/)
  assert.equal(await page.evaluate(() => globalThis.notes), 2)
  assert.equal(looks, 0)
  await page.setViewportSize(sizes.desktop)
  await row('waiting', 'Brakvint').scrollIntoViewIfNeeded()
  await row('waiting', 'Brakvint').locator('img').waitFor()
  await page.evaluate(() => (location.hash = '#/reports'))
  await page.locator('main.reports').waitFor()
  await visit()
  await row('waiting', 'Brakvint').scrollIntoViewIfNeeded()
  await row('waiting', 'Vulpizar').click()
  await record.getByRole('row', { name: /mère Awa SY/ }).waitFor() // without an attachment
  assert.equal(looks, 1)
})

test('a suspended entry says release at once, and waits again when it is back in force', async () => {
  const lead = await meet('Hermione Jaxtrupp')
  const id = await give(lead, 'confirmed')
  await open(id, 'Jaxtrupp')
  await prepareConfirmation()
  await edit(lead, 'status=suspended')
  await record.getByRole('heading', { name: 'Relâchez le voyageur' }).waitFor()
  await row('release', 'Jaxtrupp').waitFor()
  assert.doesNotMatch(await record.innerText(), /Interpeller/)
  assert.equal(await button(/C’est|Enregistrer le verdict|Rouvrir/).count(), 0)
  await edit(lead, 'status=active')
  await page.clock.fastForward(20_000)
  await row('waiting', 'Jaxtrupp').waitFor()
  await button(same).waitFor()

  await world.cluster.vigie('entry', 'withdraw', lead.entry_id, '--reason', 'Mandat levé')
  await record.getByRole('heading', { name: 'Relâchez le voyageur' }).waitFor()
  await button(another).click()
  await page.getByLabel('Empreintes').check()
  await button('Enregistrer le verdict').click()
  await row('decided', /Jaxtrupp[^]*Autre personne/).waitFor()
})

test('a change stops a verdict until it is read, and a withdrawal after the hit leaves only the release', async () => {
  const lead = await meet('Casimir Plovdenk')
  const id = await give(lead, 'confirmed')
  await open(id, 'Plovdenk')
  await edit(lead, 'warnings=["violent"]')
  await page.clock.fastForward(20_000)
  await record.locator('.warnings', { hasText: 'Peut être violent' }).waitFor()
  await button('J’ai relu la fiche').click()
  await prepareConfirmation()
  // The entry changes after the last periodic reading.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000))
  await edit(lead, 'action=refuse')
  await button('Enregistrer le verdict').click()
  await button('J’ai relu la fiche').waitFor()
  await page.clock.resume()
  await record.getByRole('region', { name: 'La fiche a changé' }).filter({ hasText: /Avant[^]*Interpeller[^]*Après[^]*Refuser/ }).waitFor()
  assert.equal((await readRecord(id)).steps.length, 1)
  await inspect('changed')
  await button('J’ai relu la fiche').click()
  await button('Enregistrer le verdict').click()
  await button('Noter le refus d’entrée').waitFor()
  assert.equal(await button('interpellation').count(), 0)
  await button('Noter le refus d’entrée').click()

  await liftEntry(lead.entry_id)
  await row('release', 'Plovdenk').waitFor()
  await record.getByRole('heading', { name: 'Relâchez le voyageur' }).waitFor()
  assert.deepEqual(await record.getByRole('button', { name: /^(Noter|Remettre)/ }).allInnerTexts(), ['Noter la remise en liberté'])
  assert.doesNotMatch(await record.innerText(), /Faites ce que la fiche demande|Refuser/)
  await inspect('release')
  await button('Remise en liberté').click()
  await button('Noter cette suite').click()
  await row('decided', 'Plovdenk').waitFor()
})

test('skipped and dismissed leads stand apart, and one tap agrees or reopens', async () => {
  await visit()
  const title = await page.locator('h1').innerText()
  const { receipt, entry_id } = await meet('Leopoldine Skarvux')
  await post('skipped-leads', { receipt, entry_ids: [entry_id] })
  const agreed = await give(await meet('Barnabe Zwikolt'), 'not_same_person')
  const reopened = await give(await meet('Fulgence Mirtzaq'), 'not_same_person')
  await row('review', /Skarvux[^]*Laissée sans verdict/).waitFor()
  await until(async () => (await row('review').count()) === 3, 'the dismissals have not come')
  assert.equal(await page.locator('h1').innerText(), title)
  await page.emulateMedia({ colorScheme: 'dark' })
  await inspect('review')
  await open(agreed, 'Zwikolt')
  await button('Approuver').click()
  await row('decided', 'Zwikolt').waitFor()
  await open(reopened, 'Mirtzaq')
  await button('Rouvrir').click()
  await row('waiting', 'Mirtzaq').waitFor()
  await button(same).waitFor()
})

test('a discreet check stands in a group of its own, and is not counted among the travellers', async () => {
  await visit()
  const waiting = page.getByRole('heading', { name: /^En attente/ })
  const before = [await page.locator('h1').innerText(), await waiting.innerText()]
  await meet('Zephyrin Okwalt', { action: 'discreet_check' })
  const group = page.locator('h2:has-text("À décider sans le voyageur") + ul')
  await group.getByRole('link', { name: /^Voyageur.*Piste.: Zephyrin Okwalt.*Contrôle discret/ }).click()
  assert.deepEqual([await page.locator('h1').innerText(), await waiting.innerText()], before)
  await record.getByText(/^Pourquoi.: /).waitFor()
  await inspect('discreet')
  await button(another).click()
  await page.getByLabel('Document examiné').check()
  await button('Enregistrer le verdict').click()
  await group.waitFor({ state: 'detached' })
})

test('an ending points to another lead of the same search', async () => {
  const other = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Gontran Hyxpeld' }], births: [{ date: '1979-04-23' }] })
  const lead = await meet('Gontran Hyxpeld')
  const sibling = await give({ ...lead, entry_id: other.id })
  const ended = await give(lead)
  const card = row('waiting', /Hyxpeld.*2 pistes/)
  await card.waitFor()
  await edit(lead, 'status=suspended')
  await officer.page.goto(world.url)
  await officer.page.getByRole('link', { name: 'Mon service' }).click()
  await officer.page.locator('main li', { hasText: /Hyxpeld.*Suivez l.autre piste/ }).waitFor()
  // The card leads to the ended lead until the queue has heard of the ending.
  await card.and(page.locator(`[href="#/second/${sibling}"]`)).click()
  await record.getByRole('link', { name: /Hyxpeld.*Suivez l.autre piste/ }).waitFor()
  assert.equal(await findRow(page, 'Hyxpeld').count(), 1)
  await visit(ended)
  assert.equal(await record.getByRole('link', { name: 'Voir la piste principale' }).getAttribute('href'), `#/second/${sibling}`)
})

test('an unknown entry and a late owner are said in words', async () => {
  const id = await give(await meet('Anselme Trybquol'))
  const json = await readRecord(id)
  const partners = [{ origin: 'SEN', age_ms: 5 * 3600_000, late: true }, { origin: 'MLI', age_ms: 0, late: true }]
  json.instruction.advice = { fr: 'Vérifiez auprès du poste.' }
  json.entry_now = { unknown: true, stamp: { ...json.entry_now.stamp, partners } }
  await page.route(`**/adjudications/${id}`, (route) => route.fulfill({ json, headers: { 'Cache-Control': 'no-store' } }))
  await visit(id)
  await record.getByText('Vérifiez auprès du poste.').waitFor()
  assert.match(await record.innerText(), /Sénégal.: liste en retard, elle date de 5 heures/)
  assert.doesNotMatch(await record.innerText(), /Mali|Interpeller/)
})
