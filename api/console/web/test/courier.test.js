// An administrator exchanges files with a partner, is told to call it, and ends the partnership.
// size: large
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { accessible, browse, program, shot, sizes, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click()

test('a courier takes one download and one upload', { skip: missing && `missing ${missing}` }, async (t) => {
  const [home, mali] = [await Cluster.neighbour('SEN', 'Rosso'), await Cluster.neighbour('MLI', 'Diboli')]
  t.after(() => Promise.all([home.close(), mali.close()]))
  const [homeCard, maliCard] = [await home.card(), await mali.card()]
  await home.vigie('partner', 'add', ...maliCard, '--courier', '--share', 'identity', '--phone', '+223 20 00 00 00')
  await mali.vigie('partner', 'add', ...homeCard, '--courier', '--share', 'identity,case')
  const { id } = await home.entry({ names: [{ kind: 'primary', full: 'Oumar BALDÉ' }], releasable_to: ['MLI'] })
  // These make the file longer than one piece.
  const noise = () => randomBytes(1_400).toString('base64')
  for (let i = 0; i < 40; i++) {
    const texts = { facts: noise(), assessments: noise(), offence: noise(), legal_basis: noise() }
    await mali.entry({ names: [{ kind: 'primary', full: 'Sékou KEÏTA' }], releasable_to: ['SEN'], ...texts })
  }
  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  const dialog = page.getByRole('dialog')
  const openScreen = (name) => page.getByRole('navigation').getByRole('link', { name }).click()
  const openPartner = async (tab) => {
    await openScreen('Partenaires')
    await page.getByRole('heading', { name: 'Partenaires', level: 1 }).waitFor()
    await page.getByRole('link', { name: /^Mali/ }).click()
    await page.getByRole('tab', { name: tab }).click()
  }
  const send = async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Télécharger le fichier')])
    return (await mali.vigie('partner', 'import', await download.path())).entries
  }
  const upload = async (buffer) => {
    await dialog.locator('input[type=file]').setInputFiles({ name: 'SEN.feed', mimeType: 'application/octet-stream', buffer })
    await press(dialog, 'Lire son fichier')
  }
  await signIn(page, home)
  await openPartner('Sans liaison')
  assert.equal(await send(), 1)
  await page.getByText(/Fiches\s: 1,/).waitFor()

  const file = join(mali.dir, 'SEN.feed')
  await mali.vigie('partner', 'export', 'SEN', file)
  let pieces = 0
  page.on('request', (request) => (pieces += request.url().endsWith('/files')))
  await press(page, 'Lire son fichier')
  await upload((await readFile(file)).subarray(0, -100))
  await dialog.getByText('Ce fichier est abîmé').waitFor()
  const held = Promise.withResolvers()
  await page.route('**/files', () => held.resolve(), { times: 1 }) // No answer comes.
  await Promise.all([held.promise, upload(await readFile(file))])
  await dialog.getByRole('progressbar').waitFor()
  await shot(page, 'courier-progress')
  await press(dialog, 'Arrêter')
  await dialog.getByText('Reprenez').waitFor()
  await press(dialog, 'Lire son fichier')
  await page.getByRole('status').getByText(/Mali.*40/).waitFor()
  assert.ok(pieces > 2)
  await accessible(page, 'courier')
  await shot(page, 'courier', { fullPage: true })

  await home.vigie('entry', 'withdraw', id, '--kind', 'mistaken', '--reason', 'inscrit par erreur')
  await openScreen(/Aujourd/)
  await page.getByRole('link', { name: /Appelez Mali.*223 20/ }).waitFor()
  await openPartner('Actions rares')
  await page.getByRole('button', { name: /^Exclure.*Mali/ }).click()
  await dialog.getByText('Aucune personne en attente ou retenue').waitFor()
  await press(dialog, 'Exclure ce partenaire')
  await page.getByText('a peut-être encore votre liste').waitFor()
  assert.equal(await send(), 0)
  await press(page, 'Ne plus attendre sa confirmation')
  await press(dialog, 'Ne plus attendre sa confirmation')
  await page.getByText('a peut-être encore votre liste').waitFor({ state: 'detached' })
  assert.deepEqual(wrong, [])
})
