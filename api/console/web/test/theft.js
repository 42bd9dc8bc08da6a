import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fits, press } from './browser.js'
import { admin, pictures } from './officeseat.js'

test('a stolen post is reported, and the screen says what is left to do', async () => {
  const { page, context, wrong } = await admin('Machines')
  await page.evaluate(() => (location.hash = '#/nodes/post/kidira/acts'))
  await press(page, 'Déclarer le vol de kidira')
  await page.getByRole('dialog').getByRole('button', { name: 'Déclarer le vol' }).click()
  const tasks = page.getByRole('region', { name: /Vol de kidira/ })
  await tasks.getByText('sous 72 heures').waitFor()
  await pictures(page, 'theft')
  await fits(page, 'theft')
  await page.getByRole('link', { name: 'Postes', exact: true }).click()
  await page.getByRole('link', { name: /^kidira · Exclu/ }).waitFor()
  await tasks.getByText('sous 72 heures').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})
