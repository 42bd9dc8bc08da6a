// Changing several entries at once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { acceptCosts } from './costs.js'
import { accessible, press, shot } from './browser.js'
import { admin } from './officeseat.js'
import { act } from './person.js'
import { world } from './world.js'

test('a set of entries is changed after a preview, and the change is undone', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Specimen WXLOT' }], case_reference: 'LOT-1' })
  const countries = async () => (await world.cluster.vigie('entry', 'get', id)).releasable_to ?? []
  const { page, context, wrong } = await admin('Personnes')
  await act(page, 'Modifier plusieurs fiches')
  await page.getByLabel('Référence de l’affaire commençant par').fill('LOT-')
  await page.getByLabel('Pays à ajouter').fill('Gambie')
  await page.getByLabel('Motif').fill('Accord du 12 novembre')
  await press(page, 'Voir ce qui changerait')
  await page.getByText('À modifier : 1.').waitFor()
  assert.deepEqual(await countries(), [], 'a preview writes nothing')
  await accessible(page, 'preview of a change')
  await shot(page, 'office-change-many', { fullPage: true })
  await press(page, 'Modifier 1 fiche')
  await page.getByText('Modifiées : 1.').waitFor()
  assert.deepEqual(await countries(), ['GMB'])
  acceptCosts(page)
  await press(page, 'Annuler cette modification')
  await page.getByText('Rétablies : 1.').waitFor()
  assert.deepEqual(await countries(), [])
  assert.deepEqual(wrong, [])
  await context.close()
})
