import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, press, shot, sizes } from './browser.js'
import { Cluster } from './cluster.js'
import { password, seated, until } from './world.js'

test('disabling an administrator names the keys that he leaves behind', async () => {
  const leaver = await seated('m.kane', { role: 'administrator' })
  const body = JSON.stringify({ label: 'registre', role: 'administrator' })
  await leaver.page.evaluate((body) => fetch('/v1/keys', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body }), body)
  await leaver.context.close()

  const { page, context, wrong } = await seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  await page.getByRole('navigation').getByRole('link', { name: 'Réglages', exact: true }).click()
  await page.getByRole('row', { name: /m\.kane/ }).getByText('Dernière connexion').waitFor()
  await press(page, 'Modifier le compte m.kane')
  await page.getByRole('dialog').getByRole('checkbox').last().check()
  await press(page, 'Enregistrer')
  await page.getByText(/Ces clés restent valables.*registre/).waitFor()
  await page.getByRole('tab', { name: 'Clés d’API' }).click()
  await page.getByRole('row', { name: /^registre.*Son auteur n’a plus accès.*Créée par m\.kane/ }).waitFor()
  await accessible(page, 'keys left behind')
  await shot(page, 'office-keys-left')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a locked screen’s polling does not keep its session open, and the password opens it again', async (t) => {
  const at = await Cluster.make('SEN', (c) => c.add('idle-1', ['init'], ['faces.engine=off', 'sign_in.idle=25s']))
  t.after(() => at.close())
  const { page, context } = await seated('chef', { role: 'supervisor', at })
  const askForStatus = () => page.evaluate(async () => (await fetch('/v1/cluster', { headers: { 'X-Vigie-Background': '1' } })).status)
  await press(page, 'Menu')
  await press(page, 'Verrouiller l’écran')
  await until(async () => (await askForStatus()) === 401, 'the session stays open')
  assert.equal((await page.waitForResponse('**/v1/me')).status(), 200)
  await page.getByLabel('Mot de passe', { exact: true }).fill(password)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Menu' }).waitFor()
  assert.equal(await askForStatus(), 200)
  await context.close()
})
