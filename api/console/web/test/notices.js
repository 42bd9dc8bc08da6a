// An officer on the smallest phone refers travellers, while a supervisor decides through the API and the list changes.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, fits, listKeptKeys, press, shot } from './browser.js'
import { portraits } from './cluster.js'
import { chooseInMenu, unfoldNotice } from './stop.js'
import { makeZone, passports, scan } from './wedge.js'
import { fr, liftEntry, password, seated, until, world } from './world.js'

const { cluster } = world
const supervisor = await seated('chef', { role: 'supervisor' })
await supervisor.page.close()
const desks = []
afterEach(async () => {
  for (const { context, wrong } of desks.splice(0)) {
    await context.close()
    assert.deepEqual(wrong, [])
  }
})

async function openDesk(login) {
  desks.push(await seated(login, { viewport: { width: 360, height: 640 } }))
  return desks.at(-1).page
}

async function callAsSupervisor(path, data) {
  const options = { method: data ? 'POST' : 'GET', data, headers: { Origin: world.url } }
  const answer = await supervisor.context.request.fetch(world.url + path, options)
  assert.ok(answer.ok(), await answer.text())
  return answer.json()
}

const findNotice = (page, hasText) => page.locator('.referral-notice', { hasText })
const listRecords = async ({ id }) => (await callAsSupervisor(`/v1/adjudications?entry_id=${id}`)).items

async function decide(person, verdict) {
  const { id } = (await listRecords(person)).find((record) => record.status === 'possible')
  await callAsSupervisor(`/v1/adjudications/${id}/verdicts`, { verdict, grounds: ['interview'] })
}

/** Lists a person for arrest, and gives the entry's id and a passport. */
async function listPerson(surname, photo) {
  const names = [{ kind: 'primary', full: `${surname} ${surname}A` }]
  const { id } = await cluster.entry({ action: 'arrest', names, births: [{ date: '1981-06-09' }], warnings: ['armed'] }, photo)
  const row = `${surname};${surname}A;09/06/1981`
  return { id, row, passport: makeZone(`${surname}<<${surname}A`, 'B20481937', { born: '810609' }).join('\n') }
}

async function showLead(page, person) {
  await scan(page, person.passport)
  await page.getByRole('heading', { name: fr.lead }).waitFor()
}

async function refer(page, person) {
  await showLead(page, person)
  await press(page, 'Envoyer en deuxième ligne')
  await page.getByText('Données du voyageur jointes').waitFor()
}

async function giveVerdict(page, name) {
  await page.getByRole('button', { name }).click()
  await page.getByLabel('Entretien').check()
  await press(page, 'Enregistrer le verdict')
}

async function screenManifest(page, person) {
  await page.getByRole('link', { name: 'Manifeste' }).click()
  const buffer = Buffer.from(`Nom;Prénom;Date de naissance\n${person.row}\nXOBUS;Awa;17/05/1984`)
  await page.locator('.manifest input[type=file]').setInputFiles({ name: 'bus.csv', mimeType: 'text/csv', buffer })
  await page.locator('.manifest button.main').click()
  await page.getByRole('button', { name: 'Autre manifeste' }).waitFor()
}

async function inspect(page, name) {
  await shot(page, `notice-${name}`)
  await accessible(page, name)
  await fits(page, name)
}

const warnsOfReload = (page) => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

test('a request to confirm reaches an officer who has gone on, and the order is that of the entry as it is now', async () => {
  const [page, person] = [await openDesk('awa'), await listPerson('XORBANE', portraits[3])]
  await refer(page, person)
  await scan(page, passports.clean)
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  await cluster.vigie('entry', 'edit', person.id, '--set', 'action=refuse', '--set', 'warnings=["armed","violent"]')
  await decide(person, 'confirmed')
  await unfoldNotice(page, 'À vous de comparer')
  const request = findNotice(page, /Contrôle précédent[^]*À vous de comparer[^]*XORBANE[^]*Peut être violent/)
  await request.waitFor()
  await inspect(page, '1-request')
  await page.reload()
  await request.getByRole('link', { name: 'Comparer' }).click()
  await page.waitForFunction(() => document.querySelector('.frame img')?.naturalWidth > 0)
  await inspect(page, '2-compare')
  await giveVerdict(page, 'Même personne')
  await page.locator('.decision', { hasText: /Refuser l’entrée[^]*Fiche modifiée[^]*conduite à tenir, mises en garde/ }).waitFor()
  assert.doesNotMatch(await page.locator('body').innerText(), /Interpeller/)

  await press(page, 'Menu')
  await press(page, 'Verrouiller l’écran')
  assert.equal(await findNotice(page, 'vous attend').getByRole('alert').innerText(), 'Un message de la deuxième ligne vous attend.')
  await page.getByLabel(fr.password, { exact: true }).fill(password)
  await press(page, 'Déverrouiller')
  await page.getByRole('link', { name: 'Manifeste' }).click()
  await findNotice(page, 'Refuser l’entrée').waitFor()
  await page.emulateMedia({ colorScheme: 'dark' })
  await inspect(page, '3-hit-dark')
  await press(page, 'J’ai lu')
  await page.reload()
  await page.getByRole('link', { name: 'Mon service' }).click()
  await page.locator('main li', { hasText: 'Refuser l’entrée' }).waitFor()
  await page.getByRole('link', { name: 'Manifeste' }).click()
  await page.locator('.manifest').waitFor()
  assert.equal(await findNotice(page).count(), 0)
  assert.match(await page.evaluate(() => localStorage.getItem('acknowledged')), /^[-\d,[\]]+$/)
})

test('a second scan follows the open record or refers another traveller, and the officer can decline from the shift', async () => {
  const [page, person] = [await openDesk('binta'), await listPerson('QWELIMBO')]
  await refer(page, person)
  await press(page, 'Voyageur suivant')
  await showLead(page, person)
  await inspect(page, '4-same')
  await page.getByRole('button', { name: 'Oui, celui de' }).click()
  await decide(person, 'confirmed')
  await page.getByRole('heading', { name: 'À vous de comparer' }).waitFor()
  await press(page, 'Voyageur suivant')
  await showLead(page, person)
  await press(page, 'Non : envoyer en deuxième ligne')
  await page.getByText('Données du voyageur jointes').waitFor()
  await press(page, 'Voyageur suivant')
  await page.getByRole('link', { name: 'Mon service' }).click()
  await page.locator('main').getByRole('link', { name: 'Comparer' }).click()
  await giveVerdict(page, 'Autre personne')
  await page.locator('.taken', { hasText: 'Autre personne' }).waitFor()
  await page.locator('main').getByText('Gardez le voyageur au poste').waitFor()
  await inspect(page, '4-dissent')
  assert.deepEqual((await listRecords(person)).map((record) => record.steps.length).sort(), [1, 3])
})

test('an officer who disputes a confirmation at the desk is told to keep the traveller', async () => {
  const [page, person] = [await openDesk('khady'), await listPerson('VORLAXE')]
  await refer(page, person)
  await decide(person, 'confirmed')
  await page.getByRole('heading', { name: 'À vous de comparer' }).waitFor()
  await giveVerdict(page, 'Autre personne')
  await page.locator('main').getByText('Gardez le voyageur au poste').waitFor()
  await page.evaluate(() => scrollTo(0, 0))
  await inspect(page, '4-dissent-desk')
  await press(page, 'Voyageur suivant')
  await page.getByRole('link', { name: 'Mon service' }).click()
  const row = page.locator('.shift li', { hasText: 'VORLAXE' })
  await row.getByRole('link', { name: 'Changer de verdict' }).waitFor()
  assert.doesNotMatch(await row.innerText(), /À vous de comparer/)
  assert.equal(await row.getByRole('button', { name: 'J’ai lu' }).count(), 0)
})

test('every way past a lead is reported, also when the node is away', async () => {
  const [page, person] = [await openDesk('coumba'), await listPerson('ZUVAKOR')]
  const expectSkips = (n) =>
    until(async () => (await listRecords(person)).filter((record) => record.attention === 'skipped').length === n, `not ${n} skips`)
  const goOn = () => page.locator('dialog', { hasText: 'Le superviseur verra' }).getByRole('button', { name: 'quand même' }).click()
  const ways = [() => press(page, 'Voyageur suivant'), () => press(page, 'Corriger'), () => scan(page, passports.clean)]
  for (const [i, leave] of ways.entries()) {
    await showLead(page, person)
    await leave()
    await goOn()
    await expectSkips(i + 1)
  }
  await showLead(page, person)
  await page.getByRole('link', { name: 'Mon service', includeHidden: true }).dispatchEvent('click')
  await page.getByRole('heading', { name: 'Mon service' }).waitFor()
  assert.equal(await warnsOfReload(page), true)
  await page.reload()
  await expectSkips(4)

  await screenManifest(page, person)
  assert.equal(await warnsOfReload(page), true)
  await page.context().setOffline(true)
  await press(page, 'Autre manifeste')
  await Promise.all([page.waitForEvent('requestfailed', (request) => request.url().endsWith('/skipped-leads')), goOn()])
  assert.equal(await warnsOfReload(page), false)
  await page.context().setOffline(false)
  await page.reload()
  await expectSkips(5)

  await showLead(page, person)
  await press(page, 'Menu')
  await press(page, 'Se déconnecter')
  await goOn()
  await page.getByRole('heading', { name: fr.title }).waitFor()
  await expectSkips(6)
  // This officer has taken over the referral that a colleague left open.
  assert.deepEqual(await listKeptKeys(page), ['acknowledged', 'lang'])
})

test('a hit says when its list is old, and gives no order on an entry that the node does not know', async () => {
  const page = await openDesk('demba')
  const partners = [{ origin: 'MLI', late: true, age_ms: 3 * 86_400_000 }]
  let now = { action: 'arrest', stamp: { connected: false, age_ms: 5 * 3_600_000, partners } }
  let instruction = { state: 'hit', order: 'act', action: 'arrest', advice: { fr: 'Confirmé.' } }
  const hit = { id: 'SEN-1', entry_id: 'MLI-1', status: 'confirmed', searched_at: '2026-03-01T10:00:00Z' }
  // The version never changes.
  await page.route('**/v1/me/referrals*', (route) => route.fulfill({
    headers: { 'Cache-Control': 'no-store' }, json: { version: 'same', current: true, items: [{ ...hit, entry_now: now, instruction }] },
  }))
  await page.reload()
  await findNotice(page, /Interpeller[^]*date de 5 heures[^]*Mali.: la liste date de 3 jours/).waitFor()
  await press(page, 'J’ai lu')
  instruction = { state: 'hit', order: 'check_validity', title: { fr: 'Vérifiez' }, advice: { fr: 'Fiche inconnue ici.' } }
  now = { unknown: true, stamp: { connected: true, age_ms: 0 } }
  assert.doesNotMatch(await findNotice(page, 'Fiche inconnue ici.').innerText(), /Interpeller/)
})

test('a lifted entry orders a release, at the desk, in a manifest and to a colleague', async () => {
  const [page, colleague, person] = [await openDesk('fatou'), await openDesk('gora'), await listPerson('YXTAMBEL')]
  async function expectRelease(where) {
    await page.locator(where, { hasText: /Relâchez le voyageur[^]*a été levé/ }).waitFor()
    assert.doesNotMatch(await page.locator('body').innerText(), /Interpeller/)
  }
  await refer(page, person)
  await decide(person, 'confirmed')
  await giveVerdict(page, 'Même personne')
  await page.locator('.decision', { hasText: 'Interpeller' }).getByRole('button', { name: 'J’ai lu' }).click()
  await liftEntry(person.id)
  await expectRelease('.decision')
  await inspect(page, '5-release')
  await findNotice(colleague, /collègue[^]*Relâchez le voyageur[^]*YXTAMBEL/).waitFor()
  await inspect(colleague, '6-colleague')
  await scan(page, passports.clean)
  await unfoldNotice(page, 'Relâchez')
  await expectRelease('.referral-notice')
  await press(page, 'J’ai lu')

  // This entry ends between the search and the verdict.
  const passenger = await listPerson('WOJUKRI')
  await press(page, 'Voyageur suivant')
  await screenManifest(page, passenger)
  await page.getByRole('link', { name: 'WOJUKRI' }).click()
  await liftEntry(passenger.id)
  await giveVerdict(page, 'Même personne')
  await expectRelease('.decision')
  await page.getByRole('link', { name: 'Retour au manifeste' }).click()
  await expectRelease('.travellers li')
})

test('an officer who is alone records the arrest and prints the handover, and is offered no release', async () => {
  const [page, person] = [await openDesk('seul'), await listPerson('XUMBERTO')]
  await refer(page, person)
  await press(page, 'Voyageur suivant')
  await decide(person, 'confirmed')
  await page.getByRole('link', { name: 'Mon service' }).click()
  const row = page.locator('.shift li', { hasText: 'XUMBERTO' })
  await row.getByRole('link', { name: 'Comparer' }).click()
  await giveVerdict(page, 'Même personne')
  await page.getByRole('button', { name: 'Remettre à une autorité' }).waitFor()
  await page.goBack()
  await row.getByRole('link', { name: 'Noter la suite donnée' }).click()
  const measures = page.getByRole('button', { name: /^(Noter|Remettre)/ })
  await press(page, 'Autres actions')
  assert.equal(await measures.count(), 2)
  assert.equal(await page.getByRole('menuitem', { name: 'liberté' }).count(), 0)
  await page.keyboard.press('Escape')
  await measures.first().click()
  await inspect(page, 'alone')
  const reread = page.waitForResponse((answer) => answer.url().endsWith('/v1/me/referrals'))
  await press(page, 'Noter cette suite')
  await (await reread).finished()
  assert.deepEqual((await listRecords(person))[0].follow_ups.map((done) => [done.measure, done.by_login]), [['arrested', 'seul']])
  await page.evaluate(() => void (window.print = () => {}))
  await chooseInMenu(page, 'Imprimer la remise')
  await page.getByLabel('Autorité destinataire').fill('Parquet')
  await press(page, 'Imprimer la remise')
  assert.match(await page.locator('#printed main').textContent(), /XUMBERTO/)
})
