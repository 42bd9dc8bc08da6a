// Zones as readers deliver them, and what the officer is told of an expired document.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { enterZone } from './wedge.js'
import { fr, seated } from './world.js'

test('an expired passport in one string gets a warning and no tick, also in the lead', async () => {
  const { page, context, wrong } = await seated('awa.diop')
  await enterZone(page, 'p«utoquintrell««xavier««««««««««««««««««««««l898902c36uto7408122f1204159ze184226b«««««10')
  await page.getByText('Document expiré').waitFor()
  assert.match(await page.locator('dl.read').innerText(), /QUINTRELL, XAVIER/)
  assert.equal(await page.getByText('Tous les chiffres de contrôle sont justes.').count(), 0)
  await page.getByRole('button', { name: fr.search, exact: true }).click()
  await page.getByText('Le document présenté est expiré').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})
