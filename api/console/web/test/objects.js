// A boat, vehicle or phone, from the entry's form to the officer's search.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { seated, world } from './world.js'

test('a phone that is added to an entry is found, identifies nobody, and can be removed', async () => {
  const { id } = await world.cluster.entry({ action: 'arrest', names: [{ kind: 'primary', full: 'Ibrahima Xolpirog' }] })
  const office = await seated('awa.objets', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  const edit = () => office.page.evaluate((id) => (location.hash = `#/entries/${id}%2Fedit`), id)
  async function save(number) {
    await office.page.getByLabel('Numéro de téléphone').fill(number)
    await press(office.page, 'Enregistrer')
    await office.page.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  }
  await edit()
  await press(office.page, 'Embarcation, véhicule ou téléphone')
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
