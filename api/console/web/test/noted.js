// What Vigie notes by itself is stored in English.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { post } from './border.js'
import { accessible, press, shot } from './browser.js'
import { seated } from './world.js'

test('an event gives Vigie’s own reason in the reader’s language, and folds its codes away', async () => {
  const officer = await seated('note.agent')
  await post(officer.page, 'match', { names: [{ full: 'Xavier Quintrell' }], purpose: 'test', reason: 'draft of case RP 9/2026' })
  const { page, context } = await seated('note.audit', { role: 'auditor' })
  await page.getByRole('row', { name: /Brouillon de l’affaire RP 9\/2026/ }).getByRole('button').click()
  await page.getByRole('dialog').getByText('Brouillon de l’affaire RP 9/2026').waitFor()
  assert.doesNotMatch(await page.getByRole('dialog').innerText(), /draft|[\da-f]{16}/)
  await accessible(page, 'an event')
  await shot(page, 'audit-event')
  await page.getByText('Codes et numéros techniques').click()
  assert.match(await page.getByRole('dialog').innerText(), /[\da-f]{64}/)
  await press(page, 'Fermer')
  await Promise.all([context.close(), officer.context.close()])
})
