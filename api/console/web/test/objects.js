// A boat, vehicle or phone, from the entry's form to the officer's search.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, press, shot, sizes, visit } from './browser.js'
import { editTab, findStatus, openList } from './person.js'
import { seated, world } from './world.js'

test('a phone that is added to an entry is found, identifies nobody, and can be removed', async () => {
  const { id } = await world.cluster.entry({ action: 'arrest', names: [{ kind: 'primary', full: 'Ibrahima Xolpirog' }] })
  const office = await seated('awa.objets', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  const edit = () => office.page.evaluate((id) => (location.hash = `#/entries/${id}%2Fedit-objects`), id)
  async function save(number) {
    await office.page.getByLabel('Numéro de téléphone').fill(number)
    await press(office.page, 'Enregistrer')
    await office.page.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  }
  await edit()
  await office.page.getByLabel('Type d’objet').selectOption('phone')
  await save('70 000 12 34')
  await office.page.getByText('70 000 12 34').first().waitFor()

  const { page, wrong } = await seated('modou.objets', { viewport: { width: 360, height: 640 } })
  await page.getByRole('link', { name: 'Objets' }).click()
  await page.getByLabel('Type d’objet').selectOption('phone')
  await page.getByLabel('Numéro de téléphone').fill('+221700001234')
  await press(page, 'Chercher')
  await page.getByText('Ibrahima Xolpirog').waitFor()
  assert.match(await page.getByRole('main').innerText(), /identifie personne/)
  await shot(page, 'objects', { fullPage: true })
  await accessible(page, 'objects')
  await fits(page, 'objects')
  await page.getByLabel('Nom de la personne qui l’a').fill('Modou Fall')
  await press(page, 'Signaler ce passage')
  await page.getByText('Le passage est noté').waitFor()

  await edit()
  await save('')
  await press(page, 'Chercher')
  await page.getByText('Rien à signaler').waitFor()
  assert.deepEqual([...wrong, ...office.wrong], [])
})

test('a vehicle is listed before its owner is known, holds nobody, and gets its owner later', async () => {
  const { page: office, wrong } = await seated('awa.plaque', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  await visit(office, 'entries/new')
  await press(office, 'Ajouter un véhicule, une embarcation ou un téléphone')
  await office.getByRole('group', { name: 'Objet lié 1' }).getByRole('textbox').fill('TH 7305 XC')
  await office.getByLabel('Catégorie').selectOption('smuggler')
  await office.getByLabel('Consigne').selectOption('arrest')
  for (const label of ['Infraction', 'Base légale', 'Référence de l’affaire']) await office.getByLabel(label).fill('PV 7')
  await shot(office, 'vehicle-new', { fullPage: true })
  await press(office, 'Continuer')
  await press(office, 'Activer la fiche')
  await findStatus(office, 'Active').waitFor()
  await office.getByText('Personne n’est retenu').waitFor()
  await shot(office, 'vehicle-page', { fullPage: true })

  const { page } = await seated('modou.plaque', { viewport: { width: 360, height: 640 } })
  await page.getByRole('link', { name: 'Objets' }).click()
  await page.locator('#object-value').fill('th-7305-xc')
  await press(page, 'Chercher')
  await page.getByText('ni interpellation ni rétention').waitFor()
  assert.doesNotMatch(await page.getByRole('main').innerText(), /Interpeller/)
  await shot(page, 'vehicle-desk', { fullPage: true })

  await openList(office)
  await office.getByRole('link', { name: 'Véhicule TH 7305 XC' }).click()
  await editTab(office, 'Identité et photos')
  await office.getByLabel('Nom de famille').fill('XOLPLAQUE')
  await press(office, 'Enregistrer')
  await office.getByRole('heading', { name: 'XOLPLAQUE' }).waitFor()
  assert.deepEqual(wrong, [])
})
