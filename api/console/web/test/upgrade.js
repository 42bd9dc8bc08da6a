// An open tab meets a new version of the console, and its menu has the guide and the password.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot } from './browser.js'
import { phone } from './sizes.js'
import { password, seated } from './world.js'

const { page } = await seated('releve', { viewport: phone })
const press = (name) => page.getByRole('button', { name, exact: true }).click()

async function chooseInMenu(name) {
  await press('Menu')
  await page.getByRole('link', { name, exact: true }).click()
}

test('a new version waits for the traveller, and keeps the reason', async () => {
  assert.equal(await page.getByText('Nouvelle version').count(), 0)
  await page.getByLabel('Nom et prénoms').fill('Ilo QUAZTREB')
  await page.locator('summary', { hasText: 'Motif' }).click()
  await page.getByLabel('Raison').fill('Bac de midi')
  let loads = 0
  page.on('load', () => loads++)
  await page.route('**/v1/me', async (route) => {
    const me = await (await route.fetch()).json()
    await route.fulfill({ json: { ...me, console: '/assets/index-newer.js' } })
  })
  await page.evaluate(() => dispatchEvent(new Event('online')))
  await page.getByText('Nouvelle version').waitFor()
  await shot(page, 'upgrade-notice')
  await accessible(page, 'upgrade')
  await press('Chercher')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  await page.waitForTimeout(3000) // An idle screen would have reloaded by then.
  assert.equal(loads, 0)
  await Promise.all([page.waitForEvent('load'), press('Voyageur suivant')])
  await page.locator('summary', { hasText: 'Bac de midi' }).waitFor()
  await page.getByText('Nouvelle version').waitFor()
  await page.unroute('**/v1/me')
  await page.evaluate(() => dispatchEvent(new Event('online')))
  await page.getByText('Nouvelle version').waitFor({ state: 'detached' })
  assert.equal(loads, 1)
})

test('the menu has the guide for one’s role', async () => {
  await chooseInMenu('Guide')
  await page.getByRole('heading', { name: 'Contrôler un voyageur' }).waitFor()
  await shot(page, 'menu-guide')
  await accessible(page, 'guide')
})

test('the menu changes one’s own password', async () => {
  await chooseInMenu('Mon mot de passe')
  await page.getByLabel('Mot de passe actuel', { exact: true }).fill(password)
  for (const label of ['Nouveau mot de passe', 'Le nouveau, encore une fois']) {
    await page.getByLabel(label, { exact: true }).fill('le fleuve monte en septembre')
  }
  await press('Enregistrer et continuer')
  await page.getByText('Votre mot de passe est changé.').waitFor()
  await shot(page, 'menu-password')
  await accessible(page, 'password')
})
