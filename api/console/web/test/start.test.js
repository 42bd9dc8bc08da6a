// The first day: from the password that init prints to a first lead, by the lines of Today alone.
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { resolve } from 'node:path'
import { test } from 'node:test'
import { accessible, browse, fits, press, program, shot, sizes, tablet, visit } from './browser.js'
import { fr } from './catalogue.js'
import { binary, Cluster, portraits } from './cluster.js'
import { findTasks } from './person.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))
const password = 'une longue phrase de poste'

async function enterFirstTime(page, login, once, landing = 'Voyageur') {
  await page.getByRole('button', { name: 'Se connecter', exact: true }).waitFor()
  await page.getByLabel('Identifiant', { exact: true }).fill(login)
  await page.getByLabel('Mot de passe', { exact: true }).fill(once)
  await press(page, 'Se connecter')
  await page.getByLabel('Nouveau mot de passe', { exact: true }).fill(password)
  await page.getByLabel('Le nouveau, encore une fois', { exact: true }).fill(password)
  await page.getByRole('button', { name: 'Enregistrer' }).click()
  await page.getByRole('heading', { name: landing }).waitFor()
}

/** Names a mail server that refuses everybody, and sends it a test. */
async function tryAlarm(t, page, findStep) {
  const server = createServer((socket) => socket.on('error', () => {}).end('554 closed today\r\n'))
  await new Promise((ok) => server.listen(0, '127.0.0.1', ok))
  t.after(() => server.close())
  page.on('dialog', (question) => question.accept())
  await findStep('Régler l\'alarme').click()
  await press(page, fr['alarm.test'])
  await page.getByText(fr['alarm.nobody']).waitFor()
  await page.getByLabel('Destinataires').fill('chef@police.example')
  await page.getByLabel('Serveur de courrier', { exact: true }).fill(`127.0.0.1:${server.address().port}`)
  await press(page, fr['save'])
  await page.getByText(fr['settings.saved']).waitFor()
  await press(page, fr['alarm.test'])
  await page.getByText(/chef@police.example n’a pas reçu.*closed today/).waitFor()
  await accessible(page, 'the alarm')
  await shot(page, 'alarm-phone')
  await page.setViewportSize(sizes.desktop)
  await shot(page, 'alarm')
}

test('the console leads through accounts, a first list and a first search', { skip: missing && `missing ${missing}` }, async (t) => {
  const cluster = await Cluster.neighbour('SEN', 'Rosso')
  t.after(() => cluster.close())
  const browser = await browse(portraits[0], cluster.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, cluster.url(), { viewport: sizes.desktop })
  await enterFirstTime(page, 'admin', cluster.nodes[0].printed.admin_password, 'Aujourd’hui')
  const findStep = (name) => findTasks(page).getByRole('link', { name })
  const pages = { 'trois serveurs': 'nodes', 'poste frontière': 'nodes/posts', 'pays partenaire': 'partners' }
  for (const [name, address] of Object.entries(pages)) assert.equal(await findStep(name).getAttribute('href'), `#/${address}`)
  await accessible(page, 'first steps')
  await fits(page, 'first steps')
  await shot(page, 'first-steps')

  await findStep('comptes du personnel').click()
  await press(page, fr['account.add'])
  await page.getByRole('dialog').getByLabel('Identifiant').fill('Aïssatou.N’Diaye')
  await page.getByRole('dialog').getByLabel('Poste').fill('N’Djamena')
  await press(page, fr['account.add.go'])
  const once = await page.locator('.secret').textContent()
  await press(page, fr['secret.noted'])
  await page.getByRole('row', { name: /aïssatou\.n'diaye.*N'Djamena/ }).waitFor()

  await visit(page, 'today')
  await findStep('Importer la liste').click()
  await page.getByRole('heading', { name: fr['import.entries'] }).waitFor()
  await shot(page, 'first-steps-list')
  await visit(page, 'entries/new')
  await page.getByLabel('Nom de famille').fill('Zerbinetta Wxohalt')
  await page.getByLabel('Catégorie').selectOption('smuggler')
  await page.getByLabel('Consigne').selectOption('locate')
  for (const label of ['Infraction', 'Base légale', 'Référence de l’affaire']) await page.getByLabel(label).fill('Spécimen')
  await press(page, 'Continuer')
  await press(page, 'Activer la fiche')

  await page.getByRole('heading', { name: 'Zerbinetta Wxohalt' }).waitFor()
  await visit(page, 'search')
  await page.getByLabel(fr['person.name'], { exact: true }).fill('Zerbineta Wxohalt')
  await press(page, 'Chercher')
  await page.getByText('Zerbinetta Wxohalt').first().waitFor()
  await visit(page, 'today')
  for (const done of ['comptes du personnel', 'Importer la liste']) await findStep(done).waitFor({ state: 'detached' })
  await findStep('trois serveurs').waitFor()
  await shot(page, 'first-steps-done')

  for (const unwanted of ['pays partenaire', 'poste frontière']) {
    await findTasks(page).getByRole('listitem').filter({ hasText: unwanted }).getByRole('button').click()
    await page.getByRole('menuitem', { name: fr['today.skip'] }).click()
    await findStep(unwanted).waitFor({ state: 'detached' })
  }
  assert.equal((await cluster.vigie('settings', 'show', 'setup.skip')).items[0].value, 'partner, post')
  await page.setViewportSize({ width: 360, height: 640 })
  await fits(page, 'first steps on a phone')
  await shot(page, 'first-steps-phone', { fullPage: true })
  await tryAlarm(t, page, findStep)
  assert.deepEqual(wrong, [])

  const officer = await tablet(browser, cluster.url())
  await enterFirstTime(officer.page, 'ai\u0308ssatou.n\'diaye', once)
})

test('whatever keeps a partner’s list from flowing has words here', async () => {
  const source = await readFile(resolve(import.meta.dirname, '../../../openapi.yaml'), 'utf8')
  const codes = [.../Sending: (.*?)More may be added/s.exec(source)[1].matchAll(/`(\w+)`/g)].map((m) => m[1])
  assert.ok(codes.length > 20, `${codes.length} codes found`)
  assert.deepEqual(codes.filter((code) => !(`obstacle.${code}` in fr)), [])
})
