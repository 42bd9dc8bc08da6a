// A tablet stays open on the last release's console while its node is upgraded.
// size: large
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { browse, tablet } from './browser.js'
import { binary, Cluster, portraits, root } from './cluster.js'

const released = process.env.VIGIE_LAST_RELEASE
const skip = !released && 'needs a released program: make test-long runs it'

test('a lead on the old console is referred after the upgrade, and the listed photo finds him in the new one', { skip }, async (t) => {
  const cluster = await Cluster.make('SEN', (c) => {
    c.binary = released
    return c.add('rosso-1', ['init'], [`faces.models_dir=${join(root, 'var/models')}`, 'faces.workers=1', 'node.post=Rosso'])
  })
  t.after(() => cluster.close())
  await cluster.entry({ action: 'arrest', names: [{ kind: 'primary', full: 'Zerbinetta Wxohalt' }] }, portraits[0])
  const browser = await browse(portraits[0], cluster.dir, cluster.url())
  t.after(() => browser.close())
  const { page } = await tablet(browser, cluster.url())
  const press = (name) => page.getByRole('button', { name }).first().click()
  const fill = (label, text) => page.getByLabel(label, { exact: true }).fill(text)
  const readScript = () => page.locator('script[type=module]').first().getAttribute('src')
  async function searchByFace() {
    await page.locator('input[type=file]').first().setInputFiles(portraits[0])
    await page.locator('.probe img').first().waitFor()
    await press(/^Chercher$/)
    await page.getByText('Zerbinetta Wxohalt').first().waitFor()
  }

  await page.getByRole('button', { name: 'Se connecter', exact: true }).waitFor()
  await fill('Identifiant', 'agent')
  await fill('Mot de passe', await cluster.user('agent'))
  await press(/^Se connecter$/)
  for (const label of ['Nouveau mot de passe', 'Le nouveau, encore une fois']) await fill(label, 'une longue phrase de poste')
  await press('Enregistrer et continuer')
  await page.getByRole('heading', { name: 'Voyageur', level: 1 }).waitFor()
  await searchByFace()
  const oldScript = await readScript()

  await cluster.stop(0)
  cluster.binary = binary
  await cluster.run(0)
  await page.evaluate(() => dispatchEvent(new Event('online')))
  await page.getByText('Nouvelle version').waitFor()
  await Promise.all([page.waitForResponse((r) => r.url().endsWith('/attachment') && r.ok()), press('Envoyer en deuxième ligne')])
  assert.equal(await readScript(), oldScript)
  assert.deepEqual((await cluster.vigie('hit', 'list')).items.map((record) => record.status), ['possible'])

  await Promise.all([page.waitForEvent('load'), press('Voyageur suivant')])
  assert.notEqual(await readScript(), oldScript)
  await page.getByRole('heading', { name: 'Voyageur', level: 1 }).waitFor()
  await searchByFace()
})
