import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { seated } from './world.js'

test('a staff sheet names its bad rows, shows a plan, and prints its passwords once', async () => {
  const { page, context, wrong } = await seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  const press = (name) => page.getByRole('button', { name }).click()
  const choose = (rows) => page.locator('.office input[type=file]').setInputFiles({
    name: 'personnel.csv', mimeType: 'text/csv', buffer: Buffer.from(`Identifiant;Nom;Rôle;Poste\n${rows}`),
  })
  const rows = 'k.diop;Khady Diop;Superviseur;Karang\no.ba;Omar Ba;Agent;Karang\n'
  await page.getByRole('navigation').getByRole('link', { name: 'Réglages', exact: true }).click()
  const openSheet = () => page.getByRole('link', { name: 'Importer un tableau du personnel' }).click()
  await openSheet()
  await choose(`${rows}i.sy;Issa Sy;Brigadier;\n`)
  await page.getByText(/Ligne 4, Rôle\.\s+Écrivez agent/).waitFor()
  await choose(rows)
  await page.getByText('Ligne 4').waitFor({ state: 'detached' })
  await press(/nouveaux postes.*Karang/)
  await page.getByRole('row', { name: /k\.diop.*Création.*Superviseur/ }).waitFor()
  await accessible(page, 'staff plan')
  await shot(page, 'office-staff-plan')

  await press('Appliquer ces changements')
  await page.evaluate(() => (window.print = () => {}))
  await press('Imprimer les mots de passe')
  assert.match(await page.locator('#printed code').first().textContent(), /^\w{5}(-\w{5}){3}$/)
  await shot(page, 'office-staff-passwords')
  page.once('dialog', (dialog) => dialog.accept())
  await press(/^Fermer$/)
  await page.locator('#printed').waitFor({ state: 'detached' })
  await page.getByRole('row', { name: /k\.diop/ }).waitFor()
  await openSheet()
  await choose(rows)
  await page.getByText(/À modifier\s: 0\. Sans changement\s: 2/).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})
