import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, press, shot, sizes } from './browser.js'
import { Cluster } from './cluster.js'
import { password, seated, until } from './world.js'

test('disabling an administrator names the programs that stop, and the keys that he leaves behind', async () => {
  const leaver = await seated('m.kane', { role: 'administrator' })
  for (const key of [{ label: 'registre', role: 'administrator' }, { label: 'portique', role: 'officer' }]) {
    const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(key) }
    await leaver.page.evaluate((request) => fetch('/v1/keys', request), request)
  }
  await leaver.context.close()

  const { page, context, wrong } = await seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  await page.getByRole('navigation').getByRole('link', { name: 'Réglages', exact: true }).click()
  await page.getByRole('row', { name: /m\.kane/ }).getByText('Dernière connexion').waitFor()
  await press(page, 'Modifier le compte m.kane')
  await page.getByRole('dialog').getByRole('checkbox').last().check()
  await page.getByRole('dialog').getByText(/Le programme registre s’arrêtera/).waitFor()
  await shot(page, 'office-dismissal')
  await press(page, 'Enregistrer')
  await page.getByText(/Ces clés restent valables[^:]*:\sportique\./).waitFor()
  await page.getByRole('tab', { name: 'Clés d’API' }).click()
  await page.getByRole('row', { name: /^registre.*Révoquée/ }).waitFor()
  await page.getByRole('row', { name: /^portique.*Son auteur n’a plus accès.*Créée par m\.kane/ }).waitFor()
  await accessible(page, 'keys left behind')
  await shot(page, 'office-keys-left')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an administrator changes a setting, after its cost, and never sees a secret again', async (t) => {
  const at = await Cluster.make('SEN', (c) => c.add('settings-1', ['init'], ['faces.engine=off', 'retention.ended=90d']))
  t.after(() => at.close())
  const { page, context } = await seated('n.ba', { role: 'administrator', viewport: sizes.desktop, hasTouch: false, at })
  const read = async (key) => (await at.vigie('settings', 'show', key)).items[0].value
  const asked = []
  page.on('dialog', (question) => (asked.push(question.message()), question.accept()))
  async function save() {
    await press(page, 'Enregistrer')
    await page.getByText('Enregistré. Aucun').waitFor()
  }
  await page.getByRole('navigation').getByRole('link', { name: 'Réglages', exact: true }).click()
  await page.getByRole('tab', { name: 'Pays' }).click()
  await page.getByText(/Modifié.*Fiches terminées/).waitFor()
  await shot(page, 'office-settings')
  await page.getByRole('link', { name: /Conservation/ }).click()
  await page.getByLabel('Journal d\'audit').fill('6m')
  await press(page, 'Enregistrer')
  await page.getByText('indiquez 183d ou plus').first().waitFor()
  await accessible(page, 'a refused setting')
  await page.getByLabel('Journal d\'audit').fill('1y')
  await save()
  assert.match(asked.join(), /retention.audit est moins sûre/)
  assert.deepEqual([await read('retention.audit'), await read('retention.ended')], ['1y', '90d'])
  await shot(page, 'office-settings-saved')

  await page.setViewportSize(sizes.phone)
  await page.getByRole('link', { name: 'Tous les réglages' }).click()
  await page.getByRole('link', { name: /Fournisseur/ }).click()
  await page.getByLabel('Secret du client').fill('sésame')
  await save()
  assert.equal(await page.getByLabel('Secret du client').inputValue(), '')
  assert.equal(await read('sign_in.provider.client_secret'), '(secret)')
  await page.getByLabel('Un secret est enregistré').check()
  await shot(page, 'office-settings-secret')
  await save()
  assert.equal(await read('sign_in.provider.client_secret'), '')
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
