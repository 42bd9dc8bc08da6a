// Everyday work on a small phone and a low laptop.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { acceptCosts } from './costs.js'
import { shot, sizes } from './browser.js'
import { findTasks } from './person.js'
import { inspect, laptop, phone } from './sizes.js'
import { liftEntry, seated, until, wanted, world } from './world.js'

const { page, context, wrong } = await seated('khady.bureau', { role: 'administrator', viewport: laptop, hasTouch: false })
const press = (name) => page.getByRole('button', { name, exact: true }).click()
const open = (hash) => page.evaluate((to) => (location.hash = to), hash)
const post = async (path, data) => (await page.request.post(world.url + path, { data, headers: { Origin: world.url } })).json()

async function refer(full) {
  const { receipt, candidates } = await post('/v1/match', { names: [{ full }], purpose: 'test', reason: 'browser test' })
  return post('/v1/adjudications', { receipt, entry_id: candidates[0].entry_id, verdict: 'possible' })
}

async function checkVerdicts(page, name) {
  await page.getByRole('button', { name: 'Sans conclusion' }).waitFor()
  for (const size of [phone, sizes.tablet, laptop]) {
    await page.setViewportSize(size)
    await page.locator('.offer').scrollIntoViewIfNeeded()
    await shot(page, `${name}-${size.width}`)
    const over = await page.locator('.offer, .offer button').evaluateAll((all) => all.filter((e) => e.scrollWidth > e.clientWidth).length)
    assert.equal(over, 0, `${size.width} px`)
  }
}

test('a warrant needs no full name and no typed reason, and Today leads back to its draft', async () => {
  await open('#/entries/new')
  await page.getByLabel('Nom de famille').fill('XOLBADJI')
  await page.getByLabel('Prénoms').fill('Ansou')
  await page.getByLabel('Catégorie').selectOption('smuggler')
  await page.getByLabel('Consigne').selectOption('arrest')
  for (const label of ['Infraction', 'Base légale', 'Référence de l’affaire']) {
    assert.equal(await page.getByLabel(label).getAttribute('aria-required'), 'true')
    await page.getByLabel(label).fill('Mandat 12/2026')
  }
  await inspect(page, 'warrant', page.locator('h1'))
  await press('Continuer')
  await page.getByRole('heading', { name: 'Ansou XOLBADJI' }).waitFor()

  await until(async () => (await world.cluster.vigie('status')).deadlines.drafts === 1, 'the draft is not counted')
  await open('#/today')
  await page.getByRole('link', { name: /Brouillons à activer.* 1/ }).click()
  await page.getByRole('link', { name: 'Ansou XOLBADJI' }).click()
  await page.getByRole('button', { name: 'Activer la fiche' }).waitFor()
})

test('an armed man heads those who wait, and the navigation and the verdicts fit', async () => {
  const entry = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Bakary Wxarmand' }], warnings: ['armed'] })
  for (let n = 0; n < 3; n++) await refer(wanted)
  const armed = await refer('Bakary Wxarmand')
  await open('#/today')
  await findTasks(page).getByRole('link').first().getByText(/armé/i).waitFor()
  await inspect(page, 'today', page.locator('body'))
  const last = await page.getByRole('navigation').getByRole('link').last().boundingBox()
  assert.ok(last.y + last.height <= laptop.height)
  await page.setViewportSize(phone)
  const badge = await page.locator('nav .count').boundingBox()
  assert.ok(badge.x + badge.width <= (await page.getByRole('button', { name: 'Plus', exact: true }).boundingBox()).x)

  await open(`#/second/${armed.id}`)
  await checkVerdicts(page, 'second-line')
  const officer = await seated('ali.guichet')
  await officer.page.getByLabel('Nom et prénoms').fill('Aminata KEITA-SPECIMEN')
  await officer.page.getByRole('button', { name: 'Chercher' }).click()
  await checkVerdicts(officer.page, 'first-line')
  await officer.context.close()
  await liftEntry(entry.id)
})

test('the lock counts leads and orders apart, and a new tab claims no idle minutes', async () => {
  await open('#/today')
  await page.getByText(/3 pistes attendent.*Consignes à exécuter\s: 1/).waitFor({ state: 'attached' })
  const tab = await context.newPage()
  await tab.goto(world.url)
  await tab.getByText('Confirmez que c’est bien vous.').waitFor()
  await tab.close()
})

test('a boat is found in another spelling, and leads to an empty form for its user', async () => {
  await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ibou Xolpirog' }], objects: [{ kind: 'boat', value: 'Jambar 2' }] })
  await open('#/search')
  await page.getByLabel('Nom et prénoms').fill('Qwertz Innocent')
  await press('Chercher')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  await open('#/objects')
  await page.getByLabel('Type d’objet').selectOption('boat')
  await page.locator('#object-value').fill('Diambar 2')
  await press('Chercher')
  await page.getByRole('heading', { name: 'Jambar 2' }).waitFor()
  await inspect(page, 'boat', page.locator('.finding'))
  await press('Contrôler son utilisateur')
  assert.equal(await page.getByLabel('Nom et prénoms').inputValue(), '')
})

test('a victim is not a line to correct, and an import is undone from a list', async () => {
  await open('#/imports')
  const csv = 'NOM;PRENOMS;CATEGORIE;MESURE;MOTIF;MANDAT;DOSSIER\n' +
    'XANÉ;Lamine;passeur;arrestation;Trafic;M 1;D-1\nXOURÉ;Awa;victime;localiser;Trafic;M 2;D-2\n'
  await page.setInputFiles('input[type=file]', { name: 'mars.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) })
  await page.getByRole('heading', { name: 'Ce que le fichier ne dit pas' }).waitFor()
  await press('Vérifier, sans rien écrire')
  await page.getByText('1 ligne écartée').waitFor()
  assert.equal(await page.getByText(/à corriger/i).count(), 0)
  await press('Écrire 1 fiche')
  await page.getByText('1 ligne écrite').waitFor()
  await page.reload()
  await page.getByRole('button', { name: 'Défaire cet import' }).first().click()
  await page.getByLabel('Motif').fill('Mauvaise liste')
  await inspect(page, 'undo')
  acceptCosts(page)
  await press('Défaire l’import')
  await page.getByText('1 ligne défaite').waitFor()
  const other = await seated('omar.bureau', { role: 'administrator' })
  assert.deepEqual((await (await other.page.request.get(`${world.url}/v1/imports`)).json()).items, [])
  assert.deepEqual(wrong, [])
  await Promise.all([context.close(), other.context.close()])
})
