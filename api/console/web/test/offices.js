import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { seated, world } from './world.js'

test('a mistyped service is flagged until its account is corrected, and a new post names the nearest', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'vigie-policy-'))
  t.after(() => rm(folder, { recursive: true }))
  const policy = join(folder, 'policy.yaml')
  await writeFile(policy, 'revision: 0\nservices: [{service: Douanes, groups: [core]}]\n')
  await world.cluster.vigie('user', 'add', 'd.fall', '--service', 'Douanes', '--post', 'Karang')
  await world.cluster.vigie('user', 'add', 'm.sow', '--service', 'Douane')
  await world.cluster.vigie('partner', 'policy', 'set', policy)

  const { page, context, wrong } = await seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  const open = (name) => page.getByRole('navigation').getByRole('link', { name, exact: true }).click()
  const press = (name) => page.getByRole('button', { name, exact: true }).click()
  const flag = page.getByText(/Douane\s» n’a pas de règle.*Douanes/)
  const tag = page.getByRole('row', { name: /m\.sow/ }).getByText('Service à vérifier')
  await open('Partenaires')
  await page.getByRole('tab', { name: 'Règles de partage' }).click()
  await flag.waitFor()
  await open('Réglages')
  await tag.waitFor()
  await flag.waitFor()
  await accessible(page, 'flagged service')
  await shot(page, 'office-flagged-service')

  await press('Modifier le compte m.sow')
  const dialog = page.getByRole('dialog')
  for (const name of ['Karang', 'Douanes']) await dialog.locator(`datalist option[value=${name}]`).waitFor({ state: 'attached' })
  await dialog.getByLabel('Service', { exact: true }).fill('douanes')
  await dialog.getByLabel('Poste', { exact: true }).fill('karâng')
  await dialog.getByText(/C’est le poste «\sKarang\s», écrit autrement/).waitFor()
  await dialog.getByLabel('Poste', { exact: true }).fill('Karan')
  await dialog.getByText('Ce nom est nouveau').waitFor()
  await press('Enregistrer')
  await page.getByText(/Karan\s» est nouveau.*Karang/).waitFor()
  await flag.waitFor({ state: 'detached' })
  await tag.waitFor({ state: 'detached' })

  await page.getByRole('tab', { name: 'Clés d’API' }).click()
  await press('Ajouter une clé')
  await dialog.getByLabel('Nom', { exact: true }).fill('borne')
  await dialog.getByLabel('Poste', { exact: true }).fill('Karangg')
  await press('Créer la clé')
  await page.getByText(/Karangg\s» est nouveau/).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})
