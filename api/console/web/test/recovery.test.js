// A home is put back to a snapshot, and its administrator reads what differs and confirms who stays.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { cp, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { accessible, browse, fits, press, program, shot, sizes, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))
const password = 'une longue phrase de poste'

// A post copies its home's decisions apart from the list, together with the decoys. Once it knows a later decoy, it has them all.
async function awaitDecisionsAtPost(home, post, decoy) {
  await home.vigie('audit', 'canary', decoy, '--reason', 'inventé')
  await post.waitFor(0, async () => {
    await post.vigie('entry', 'get', decoy)
    assert.match(JSON.stringify(await post.vigie('incident', 'list')), /canary/)
  })
}

async function putBack(home, post) {
  const [data, snapshot] = ['data', 'snapshot'].map((folder) => join(home.dir, home.nodes[0].name, folder))
  const lifted = await home.entry({ names: [{ kind: 'primary', full: 'Lassana CAMARA' }] })
  await home.user('awa.ndiaye')
  await post.waitFor(0, () => post.vigie('entry', 'get', lifted.id))
  await home.stop(0)
  await cp(data, snapshot, { recursive: true })
  await home.run(0)
  await home.vigie('user', 'disable', 'awa.ndiaye')
  await home.vigie('entry', 'withdraw', lifted.id, '--kind', 'lifted', '--reason', 'Mandat levé')
  const { id } = await home.entry({ names: [{ kind: 'primary', full: 'Oumar BALDÉ' }] })
  await awaitDecisionsAtPost(home, post, id)
  await home.stop(0)
  await rm(data, { recursive: true })
  await rename(snapshot, data)
  await home.run(0, () => assert.rejects(home.vigie('status'), /waits for a confirmation/))
  return id
}

/** Waits until the post has returned all that the snapshot lacks. The operator's key waits, so the browser's session asks. */
async function awaitReturned(home, page, id) {
  const { value } = (await page.context().cookies()).find((cookie) => cookie.name === 'vigie_session')
  await home.waitFor(0, async () => {
    await home.vigie('entry', 'get', id, '--token', value)
    const { differences } = await home.vigie('country', 'returned', '--token', value)
    assert.deepEqual(differences.map((person) => person.name).sort(), ['Lassana CAMARA', 'awa.ndiaye'])
  })
}

test('a post and the accounts are confirmed after a snapshot', { skip: missing && `missing ${missing}` }, async (t) => {
  const home = await Cluster.neighbour('SEN', 'Rosso')
  t.after(() => home.close())
  const post = await Cluster.joinAsPost(home, 'kidira', home.nodes[0].partners)
  t.after(() => post.close())
  const lost = await putBack(home, post)
  const reset = await home.vigie('user', 'reset-password', 'admin', '--config', home.nodes[0].config, '--reason', 'instantané')
  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  await page.getByLabel('Identifiant', { exact: true }).fill('admin')
  await page.getByLabel('Mot de passe', { exact: true }).fill(reset.one_time_password)
  await press(page, 'Se connecter')
  await page.getByLabel('Nouveau mot de passe', { exact: true }).fill(password)
  await page.getByLabel('Le nouveau, encore une fois', { exact: true }).fill(password)
  await page.getByRole('button', { name: 'Enregistrer' }).click()
  await page.getByRole('navigation').waitFor()
  await awaitReturned(home, page, lost)
  await page.getByRole('navigation').getByRole('link', { name: 'Machines', exact: true }).click()

  const tasks = page.getByRole('region', { name: /Reprise/ })
  await tasks.getByText('revenu en arrière').waitFor()
  await accessible(page, 'recovery')
  await fits(page, 'recovery')
  await shot(page, 'recovery')

  await tasks.getByRole('link', { name: 'Voir les écarts' }).first().click()
  const differences = page.getByRole('region', { name: 'Après la restauration' })
  await differences.getByRole('article').filter({ hasText: 'Lassana CAMARA' }).getByText('La fiche a été levée').waitFor()
  await differences.getByRole('article').filter({ hasText: 'awa.ndiaye' }).getByText('Le compte a été désactivé').waitFor()
  await accessible(page, 'differences')
  await fits(page, 'differences')
  await shot(page, 'differences')
  await page.goBack()
  for (const name of ['Confirmer le poste kidira', 'Confirmer la reprise']) {
    await press(tasks, name)
    await page.getByRole('dialog').getByRole('textbox').fill('vérifié par téléphone')
    await press(page.getByRole('dialog'), name)
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  }
  await tasks.waitFor({ state: 'detached' })
  assert.deepEqual(wrong, [])
})

test('accounts wait after a restore, and are let in one by one or together', { skip: missing && `missing ${missing}` }, async (t) => {
  const home = await Cluster.make('SEN', (c) => c.add('dakar-1', ['init'], ['faces.engine=off']))
  t.after(() => home.close())
  const [{ config, name, printed }] = home.nodes
  const [key, backup] = ['backup.key', 'home.vigie'].map((file) => join(home.dir, file))
  for (const login of ['awa.ndiaye', 'omar.ba']) await home.user(login, 'officer', 'Rosso')
  const { recipient } = await home.vigie('backup', 'key', '--out', key)
  await home.vigie('backup', '--config', config, '--to', backup, '--recipient', recipient)
  await home.stop(0)
  for (const path of [join(home.dir, name, 'data'), home.env.VIGIE_CONTEXT]) await rm(path, { recursive: true })
  await home.vigie('restore', backup, '--identity', key, '--config', config, '--reason', 'incendie')
  await home.run(0)

  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  const signIn = async () => {
    await page.getByLabel('Identifiant', { exact: true }).fill('admin')
    await page.getByLabel('Mot de passe', { exact: true }).fill(printed.admin_password)
    await press(page, 'Se connecter')
  }
  await signIn()
  await page.getByText('Cet accès attend qu’un administrateur le confirme').waitFor()
  await home.vigie('user', 'enable', 'admin')
  await signIn()
  await page.getByLabel('Nouveau mot de passe', { exact: true }).fill(password)
  await page.getByLabel('Le nouveau, encore une fois', { exact: true }).fill(password)
  await page.getByRole('button', { name: 'Enregistrer' }).click()

  await page.getByRole('navigation').getByRole('link', { name: 'Réglages', exact: true }).click()
  await page.getByRole('row', { name: /omar\.ba.*En attente/ }).waitFor()
  await accessible(page, 'accounts that wait')
  await shot(page, 'accounts-wait')
  await press(page, 'Laisser entrer omar.ba')
  // A test can't move the node's clock, so the refusal of an old sign-in is put in its place.
  await page.route('**/v1/users/*', (route) => route.fulfill({
    status: 403, contentType: 'application/problem+json', json: { code: 'proof_required', status: 403, title: 'Prove who you are' },
  }), { times: 1 })
  await press(page.getByRole('dialog'), 'Laisser entrer')
  await page.getByText('ou donner un accès').waitFor()
  await shot(page, 'accounts-proof')
  await page.getByLabel('Mot de passe', { exact: true }).fill(password)
  await page.keyboard.press('Enter')
  await page.getByRole('row', { name: /awa\.ndiaye.*En attente/ }).waitFor()
  await page.getByRole('row', { name: /omar\.ba.*En attente/ }).waitFor({ state: 'detached' })

  await page.getByRole('navigation').getByRole('link', { name: 'Machines', exact: true }).click()
  await page.setViewportSize(sizes.phone)
  const waiting = page.getByRole('listitem').filter({ hasText: /attendent.*awa\.ndiaye/ })
  await waiting.scrollIntoViewIfNeeded()
  await fits(page, 'access waits')
  await shot(page, 'recovery-access')
  await press(waiting, 'Confirmer les comptes et les clés')
  await page.getByRole('dialog').getByRole('textbox').fill('comparé à la liste du personnel')
  await press(page.getByRole('dialog'), 'Confirmer les comptes et les clés')
  await waiting.waitFor({ state: 'detached' })
  assert.deepEqual((await home.vigie('user', 'list')).items.filter((u) => u.unconfirmed), [])
})
