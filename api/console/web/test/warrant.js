// An administrator types a warrant on a phone and makes it active, and the log sums up who did so.
import assert from 'node:assert/strict'
import { resolve } from 'node:path'
import { after, test } from 'node:test'
import { accessible, shot } from './browser.js'
import { importSource } from './catalogue.js'
import { findStatus } from './person.js'
import { laptop, phone } from './sizes.js'
import { seated, world } from './world.js'

const { page, wrong } = await seated('keeper', { role: 'administrator', viewport: phone })
after(() => assert.deepEqual(wrong, []))
const visit = (at) => page.evaluate((at) => (location.hash = `#/${at}`), at)
const findButton = (name) => page.getByRole('button', { name, exact: true })
const findField = (label) => page.getByLabel(label, { exact: true })
const inactive = page.getByText('Cette fiche ne donne aucune piste')

/** Checks a screen on a laptop, and on a phone with and without zoom. */
async function inspectSizes(name, fullPage = true) {
  for (const size of [laptop, { width: 277, height: 431 }, phone]) {
    await page.setViewportSize(size)
    await shot(page, `${name}-${size.width}`, { fullPage })
    assert.ok(await page.locator('main').evaluate((main) => main.scrollWidth <= innerWidth), `${name} is wider than ${size.width}`)
  }
  await accessible(page, name)
}

async function typeWarrant(reference) {
  await visit('entries/new')
  const typed = {
    'Nom de famille': 'WXOSPECIMEN', Prénoms: 'Tartaglia', 'Date de naissance': '14/03/1987', Infraction: 'Trafic',
    'Base légale': 'Mandat 12',
    'Référence de l’affaire': reference,
  }
  for (const [label, text] of Object.entries(typed)) await findField(label).fill(text)
  await findField('Catégorie').selectOption('smuggler')
  await findField('Consigne').selectOption('arrest')
}

test('a fault stands at its field, and saving runs the check on a draft that alerts nobody', async () => {
  await typeWarrant('DKR-1')
  assert.equal(await page.locator('main details').count(), 0)
  await inspectSizes('warrant-form')
  await findField('Date de naissance').fill('31/02/1988')
  await findButton('Continuer').click()
  await page.locator('[aria-invalid]').waitFor()
  await inspectSizes('warrant-fault')
  await findField('Date de naissance').fill('14/03/1987')
  await findButton('Continuer').click()
  await page.getByText('Aucune fiche active ne ressemble').waitFor()
  await inactive.waitFor()
  for (const part of [inactive, findButton('Activer la fiche')]) {
    const { y, height } = await part.boundingBox()
    assert.ok(y > 0 && y + height <= phone.height, 'the findings need scrolling')
  }
  await findButton('Activer la fiche').click({ trial: true })
  await inspectSizes('warrant-check')
  await findButton('Activer la fiche').click()
  await findStatus(page, 'Active').waitFor()
  assert.equal(await inactive.count(), 0)
})

test('the check offers to link a second warrant', async () => {
  await typeWarrant('DKR-2')
  await findButton('Continuer').click()
  await findButton('Activer la fiche').click({ trial: true })
  await inspectSizes('warrant-second')
  await findButton('Même personne, autre affaire').click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('table').waitFor()
  await dialog.getByLabel('Motif').fill('Même état civil')
  await dialog.getByRole('button', { name: 'Lier à une fiche' }).click()
  await page.getByRole('link', { name: 'DKR-1' }).waitFor()
  await findButton('Activer la fiche').waitFor()
  await findStatus(page, 'Un autre mandat est en vigueur').waitFor()
  assert.equal(await findStatus(page, 'Active').count(), 0)
  assert.equal(await findButton('Même personne, autre affaire').count(), 0)
  await findButton('Activer la fiche').click()
  await findStatus(page, 'Active').waitFor()
})

test('a suspended entry alerts nobody, and an empty reason does not skip its check', async () => {
  await world.cluster.entry({ names: [{ kind: 'primary', full: 'Brighella Wxopause' }], status: 'suspended' })
  await visit('entries')
  await findField('État').selectOption('suspended')
  await page.getByRole('row', { name: /Wxopause.*inactive/ }).getByRole('link').click()
  await inactive.waitFor()
  await findField('Motif').fill('')
  await findButton('Contrôler').click()
  await page.locator('[aria-invalid]').waitFor()
  assert.equal(await findButton('Activer la fiche').count(), 0)
})

test('an account gets a full name, under which the log sums up what it did', async () => {
  await visit('accounts')
  await findButton('Modifier le compte keeper').click()
  await findField('Nom complet').fill('Greffier SPÉCIMEN')
  await inspectSizes('account-name', false)
  await findButton('Enregistrer').click()
  await page.getByRole('row', { name: /Greffier SPÉCIMEN/ }).waitFor()
  await visit('log')
  await findField('Personne ou affaire').fill('DKR-2')
  await findField('Motif').fill('Plainte 17')
  await findButton('Chercher dans les journaux').click()
  assert.match(await page.getByRole('row', { name: 'Greffier SPÉCIMEN (keeper)' }).first().innerText(), /1\s×\s+Création d’une fiche/)
  await inspectSizes('audit-people')
})

test('older events are added to the summary', async () => {
  const { joinPeople } = await importSource(resolve(import.meta.dirname, '../src/audit/log/people.ts'))
  const act = (count, refused = false) => ({ operation: 'getEntry', refused, count })
  const actor = (principal, first, last, ...acts) => ({ principal, first, last, acts })
  const joined = joinPeople([actor('a', 1, 2, act(2))], [actor('b', 3, 3, act(1)), actor('a', 4, 5, act(3), act(1, true))])
  assert.deepEqual(joined, [actor('a', 1, 5, act(5), act(1, true)), actor('b', 3, 3, act(1))])
})
