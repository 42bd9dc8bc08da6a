// The systems outside that are notified.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { press } from './browser.js'
import { admin, pictures } from './officeseat.js'

test('a webhook gets a new secret, and its refused messages are shown until they are given up', async () => {
  const { page, context } = await admin('Réglages')
  async function choose(name) {
    await press(page.getByRole('region', { name: 'salle', exact: true }), 'Actions')
    await page.getByRole('menuitem', { name }).click()
  }
  await page.getByRole('tab', { name: 'Systèmes à prévenir' }).click()
  await press(page, 'Prévenir un système')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('textbox').first().fill('salle')
  await dialog.getByLabel('Adresse').fill('https://127.0.0.1:1/vigie')
  await press(dialog, 'Prévenir un système')
  const first = await page.locator('.secret').innerText()
  await press(page, 'C’est noté')

  // The end-to-end tests bring a real refusal about, which takes half a minute. Here one is added to the node's answer.
  let cleared = false
  const message = { id: 'SEN-refused-7-1', adjudication_id: 'SEN-refused', changed_at: '2026-12-23T08:00:00Z', fault: 'status_422' }
  await page.route('**/v1/webhooks', (route) => {
    const hook = { name: 'salle', url: 'https://127.0.0.1:1/vigie', by: 'b', at: message.changed_at, disabled: true, set_aside: [message] }
    return cleared ? route.continue() : route.fulfill({ json: { items: [hook] } })
  })
  await choose('Nouveau secret')
  await press(dialog, 'Nouveau secret')
  assert.notEqual(await page.locator('.secret').innerText(), first)
  await press(page, 'C’est noté')
  await page.getByRole('rowheader', { name: 'SEN-refused' }).waitFor()
  await page.getByText('le destinataire a répondu 410').waitFor()
  await pictures(page, 'webhooks')

  cleared = true
  await press(page, 'Abandonner ces messages')
  const answer = page.waitForResponse('**/v1/webhooks/salle/set-aside')
  await press(dialog, 'Abandonner ces messages')
  assert.equal((await answer).status(), 204)
  await page.getByText('L’ancien secret signe jusqu’au').waitFor()
  assert.equal(await page.getByText('SEN-refused').count(), 0)

  await choose('Ne plus prévenir')
  await press(dialog, 'Ne plus prévenir')
  await page.getByText('Aucun système.').waitFor()
  await context.close()
})
