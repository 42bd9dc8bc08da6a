// A node that is cut off keeps new entries to itself.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { press } from './browser.js'
import { admin, describe, pictures } from './officeseat.js'
import { act, openList } from './person.js'
import { world } from './world.js'

await world.cluster.ensureSecondNode()

test('a post that is cut off shows its own copy, keeps a new entry to itself, and has it accepted later', async () => {
  const { page, context } = await admin('Personnes')
  await world.cluster.stop(1)
  try {
    await page.getByText('Sans liaison depuis').waitFor()
    await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
    await page.getByText('La fiche vaudra ici seulement').waitFor()
    await describe(page, 'Boubacar TRAORÉ')
    await page.getByLabel('Date de naissance', { exact: true }).fill('vers 1980')
    await press(page, 'Chercher à ce poste seul')
    await page.getByRole('row', { name: /Boubacar TRAORÉ/ }).waitFor()
    await openList(page)
    await page.getByText('voici sa propre copie').waitFor()
    await pictures(page, 'cut')
  } finally {
    await world.cluster.run(1)
  }
  await page.getByText('Connecté').waitFor()
  await act(page, 'Fiches provisoires')
  await pictures(page, 'provisional')
  await press(page, 'Accepter Boubacar TRAORÉ')
  await press(page, 'Accepter')
  await page.getByText('Rien n’attend sur ce serveur.').waitFor()
  assert.ok((await world.cluster.vigie('entry', 'list')).items.some((e) => e.names[0]?.full === 'Boubacar TRAORÉ'))
  await context.close()
})
