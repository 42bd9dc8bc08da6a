// An officer on an old phone and a supervisor on a tablet, at two nodes, pass travellers back and forth.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { accessible, fits, press, shot, sizes, tablet } from './browser.js'
import { portraits } from './cluster.js'
import { findHappenings } from './person.js'
import { another, same } from './stop.js'
import { makeZone, passports, scan } from './wedge.js'
import { enter, fr, password, seated, wanted, world } from './world.js'

await world.cluster.ensureSecondNode()

/** Takes from the browser what Chrome 106, the last one for Android 6, does not have. */
function imitateOldChrome() {
  delete AbortSignal.any
  const create = createImageBitmap
  globalThis.createImageBitmap = (from, options) =>
    options?.imageOrientation === 'from-image' ? Promise.reject(new TypeError('no such orientation')) : create(from, options)
}

const officer = await seated('premiere.ligne', { first: (page) => page.addInitScript(imitateOldChrome) })
const supervisor = await tablet(world.browser, world.cluster.url(1), { viewport: sizes.tablet })
await enter(supervisor.page, 'deuxieme.ligne', fr, 'supervisor')
await supervisor.page.getByRole('link', { name: 'Deuxième ligne' }).click()
const [desk, office] = [officer.page, supervisor.page]
after(() => assert.deepEqual([...officer.wrong, ...supervisor.wrong], []))

const waitForPhotos = (page, n) =>
  page.waitForFunction((n) => [...document.querySelectorAll('.pair img')].filter((i) => i.naturalWidth > 0).length === n, n)

/** Checks a screen, and leaves pictures of it on a phone and on a tablet. */
async function inspect(page, name, options) {
  await accessible(page, name)
  await fits(page, name)
  const before = page.viewportSize()
  for (const size of ['phone', 'tablet']) {
    await page.setViewportSize(sizes[size])
    await shot(page, `referral-${name}-${size}`, options)
  }
  await page.setViewportSize(before)
}

async function decide(page, verdict, ground) {
  await page.getByRole('button', { name: verdict }).click()
  await page.getByLabel(ground).check()
  await press(page, 'Enregistrer le verdict')
}

/** Opens the first row of the queue that says all of these things. */
async function openRow(...texts) {
  const back = office.getByRole('link', { name: 'Tous les voyageurs' })
  if (await back.count()) await back.click()
  await texts.reduce((rows, hasText) => rows.filter({ hasText }), office.locator('.list a.entry')).first().click()
}

test('a scan is referred with its traveller, confirmed by two, and followed up', async () => {
  await desk.setInputFiles('input[type=file]', portraits[2])
  await scan(desk, passports.wanted)
  await desk.getByRole('heading', { name: fr.lead }).waitFor()
  await waitForPhotos(desk, 2)
  await inspect(desk, '1-lead')
  await press(desk, 'Envoyer en deuxième ligne')
  await desk.getByText('Données du voyageur jointes').waitFor()
  await inspect(desk, '2-sent')

  await office.locator('.list a.entry').first().waitFor()
  await inspect(office, '3-queue')
  await openRow('Wxohalt', 'Rosso · ')
  await office.locator('.traveller').getByText('WXOHALT ZERBINETTA').waitFor()
  assert.match(await office.locator('.traveller').innerText(), /12\/08\/1974[^]*R55120983/)
  await waitForPhotos(office, 2)
  await inspect(office, '4-record', { fullPage: true })
  await decide(office, same, 'Visage comparé')

  await desk.getByRole('heading', { name: 'À vous de comparer' }).waitFor()
  await inspect(desk, '5-awaits')
  await decide(desk, same, 'Visage comparé')
  await desk.locator('.decision', { hasText: 'Interpeller' }).waitFor()
  await inspect(desk, '6-confirmed')
  await press(desk, 'J’ai lu')

  await press(office, 'Noter l’interpellation')
  assert.equal(await office.getByText('Il faut deux confirmations').count(), 0)
  await inspect(office, '7-follow-up', { fullPage: true })
  await press(office, 'Noter cette suite')
  await office.getByRole('heading', { name: 'Suite donnée' }).waitFor()
  await waitForPhotos(office, 2) // A hit keeps its traveller.

  await office.getByRole('link', { name: 'Personnes' }).click()
  await office.getByRole('link', { name: wanted }).click()
  await findHappenings(office).filter({ hasText: /Rosso[^]*Identité présentée/ }).waitFor()
  await inspect(office, '8-entry', { fullPage: true })
  await office.getByRole('link', { name: 'Deuxième ligne' }).click()
})

test('a referral stands without its attachment, and an innocent traveller is erased with the decision', async () => {
  const body = JSON.stringify({ status: 507, code: 'disk_full' })
  const full = { status: 507, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body }
  await scan(desk, passports.wanted)
  await desk.locator('.same-traveller').getByText('WXOHALT').waitFor()
  await desk.route('**/attachment', (route) => route.fulfill(full), { times: 1 })
  await press(desk, 'Non : envoyer en deuxième ligne')
  await desk.getByText('sans les données du voyageur').waitFor()
  await openRow('Wxohalt', /^(?![^]*Interpellation)/)
  await office.getByText('Aucun serveur n’a de pièce jointe').waitFor()
  await press(desk, 'Renvoyer ses données')
  await office.locator('.traveller').getByText('WXOHALT ZERBINETTA').waitFor()

  await decide(office, another, 'Entretien')
  await office.getByText('ne sont pas conservées').waitFor()
  await office.getByRole('alert').getByText(/Aucune piste ne retient ici le voyageur №\s\d{3}-\d{3}/).waitFor()
  await office.getByText('Photo de la liste').waitFor({ state: 'detached' })
  await desk.locator('.decision', { hasText: /Autre personne[^]*poursuivez le contrôle normal/ }).waitFor()
  await inspect(desk, '9-ruled-out')
  await press(desk, 'J’ai lu')

  // The number to clear outlives the erased attachment and the lock, but not the visit to the record.
  const numbers = office.getByLabel('Numéros de ses documents')
  await press(office, 'Éviter un futur arrêt à tort')
  assert.equal(await numbers.inputValue(), 'R55120983')
  await inspect(office, '9-clearance', { fullPage: true })
  await press(office, 'Menu')
  await press(office, 'Verrouiller l’écran')
  await office.getByLabel(fr.password, { exact: true }).fill(password)
  await press(office, 'Déverrouiller')
  assert.equal(await numbers.inputValue(), 'R55120983')
  await openRow('Wxohalt', 'Autre personne')
  assert.equal(await numbers.inputValue(), '')
})

test('a stolen passport is referred, and its decision waits in the officer’s shift beside no discreet alert', async () => {
  await world.cluster.vigie(
    'document', 'add', 'S61937204', '--issuer', 'UTO', '--status', 'stolen', '--reported', '2026-03-01', '--reference', 'SPECIMEN',
    '--server', world.url)
  await scan(desk, makeZone('VAMZOLI<<PERPETUA', 'S61937204').join('\n'))
  await desk.getByRole('heading', { name: 'Document signalé' }).waitFor()
  await inspect(desk, '10-document')
  await press(desk, 'Envoyer en deuxième ligne')
  await desk.getByText('Transmis à la deuxième ligne').waitFor()
  await press(desk, 'Voyageur suivant')
  await desk.getByLabel('Nom et prénoms').fill('Quirinella Wxowatch')
  await desk.keyboard.press('Enter')
  await desk.getByRole('heading', { name: 'Aucune piste' }).waitFor()

  await openRow('Quirinella Wxowatch', 'Contrôle discret')
  await decide(office, same, 'Entretien')
  await office.locator('.record [data-order=act]', { hasText: 'Contrôle discret' }).waitFor()
  await openRow('Document signalé S61937204')
  await office.locator('.traveller').getByText('VAMZOLI PERPETUA').waitFor()
  await inspect(office, '11-document-record', { fullPage: true })
  await decide(office, 'Autre document', 'Document examiné')

  await press(desk, 'Voyageur suivant')
  const tab = desk.getByRole('link', { name: 'Mon service' })
  assert.equal(await tab.locator('.count').innerText(), '1')
  await tab.click()
  await desk.locator('li', { hasText: /VAMZOLI[^]*Autre document[^]*S61937204[^]*J’ai lu/ }).waitFor()
  await desk.locator('li', { hasText: 'Même personne · Interpellation' }).waitFor()
  await desk.locator('dd').first().getByText('4').waitFor()
  assert.deepEqual(await desk.locator('dd').allInnerTexts(), ['4', '3', '1'])
  assert.equal(await desk.locator('main li').count(), 3)
  await inspect(desk, '12-shift')
})
