import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { password, seated, world } from './world.js'

async function openEntries(login) {
  const seat = await seated(login, { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  await seat.page.getByRole('navigation').getByRole('link', { name: 'Personnes', exact: true }).click()
  return seat
}

test('an administrator exports the filtered list, and another one is told', async () => {
  await world.cluster.entry({ names: [{ kind: 'primary', full: 'Penda Xoulé' }], category: 'facilitator' })
  await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ousmane Xardo' }], category: 'smuggler' })
  const { page, context } = await openEntries('fatou.sarr')
  await page.locator('select:has(option[value=facilitator])').selectOption('facilitator')
  await page.getByRole('button', { name: 'Exporter', exact: true }).click()
  await page.getByText('1 fiche à exporter').waitFor()
  await page.getByLabel('Format', { exact: true }).selectOption('csv')
  await page.getByLabel('Motif de l’export').fill('revue annuelle')
  const write = () => page.getByRole('button', { name: 'Écrire le fichier' }).click()
  const downloads = []
  page.on('download', (download) => downloads.push(download))

  const held = Promise.withResolvers()
  await page.route('**/v1/exports', () => held.resolve(), { times: 1 }) // No answer comes.
  await Promise.all([held.promise, write()])
  await page.getByRole('progressbar').waitFor()
  await shot(page, 'office-export-progress')
  await page.getByRole('button', { name: 'Arrêter' }).click()
  await page.getByText('aucun fichier n’a été enregistré').waitFor()

  const broken = Promise.withResolvers()
  await page.route('**/v1/exports', (route) => route.abort().then(broken.resolve), { times: 1 })
  await Promise.all([broken.promise, write()])
  await page.getByText('aucun fichier n’a été enregistré').waitFor()

  // A test can't move the node's clock, so the refusal of an old sign-in is put in its place.
  await page.route('**/v1/exports', (route) => route.fulfill({
    status: 403, contentType: 'application/problem+json', json: { code: 'proof_required', status: 403, title: 'Prove who you are' },
  }), { times: 1 })
  await write()
  await page.getByText('pour exporter des données').waitFor()
  await shot(page, 'office-export-proof')
  await page.getByLabel('Mot de passe', { exact: true }).fill(password)
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')])
  assert.equal(downloads.length, 1)
  assert.match(download.suggestedFilename(), /^vigie-.*\.csv$/)
  const file = await readFile(await download.path(), 'utf8')
  assert.match(file, /^\ufeffNom complet;.*\nPenda Xoulé;.*;Complice présumé;/)
  assert.doesNotMatch(file, /Xardo/)
  await accessible(page, 'export')
  await shot(page, 'office-export', { fullPage: true })
  await page.getByRole('link', { name: '1 avis' }).click()
  await page.getByText(/fatou\.sarr a exporté/).waitFor()
  await context.close()

  const other = await openEntries('omar.ba')
  await other.page.getByRole('navigation').getByRole('link', { name: 'Aujourd’hui' }).click()
  await other.page.getByRole('link', { name: 'Exports de la liste en 30 jours : 1' }).click()
  await other.page.getByText(/fatou\.sarr a exporté 1 fiche \(csv\)\. revue annuelle/).waitFor()
  assert.deepEqual(other.wrong, [])
  await other.context.close()
})
