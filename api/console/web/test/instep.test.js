// The pages of machines and partners in each role, the commands that they give, and a partner's notice of an arrest.
// size: large
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { post } from './border.js'
import { accessible, fits, press, program, shot, tablet } from './browser.js'
import { binary, portraits } from './cluster.js'
import { openCountry } from './country.js'
import { signIn } from './firstsignin.js'

const missing = [program, binary, ...portraits].find((file) => !existsSync(file))

async function visit(page, address, text) {
  await page.evaluate((at) => (location.hash = `#/${at}`), address)
  await page.getByRole('main').getByText(text).first().waitFor()
}

async function checkAdministrator({ pages: { administrator: page } }) {
  const addresses = {
    'nodes/posts': 'moussala', 'nodes/post/kidira': 'Personne ne peut décider à kidira', 'nodes/post/nowhere': 'Aucun poste ne',
    'nodes/backup': 'Données communes', 'partners/MLI': 'Rien n’attend de décision', 'partners/rules': /par la clé d’API.*vigie init/,
    'partners/country': 'Certifié jusqu’au', 'partners/GMB': 'n’est pas partenaire',
  }
  for (const [address, text] of Object.entries(addresses)) {
    await visit(page, address, text)
    await accessible(page, address)
    await fits(page, address)
    await shot(page, address.replaceAll('/', '-'), { fullPage: true })
  }
}

async function checkReaders({ pages }) {
  const addresses = {
    nodes: 'dakar-2', 'nodes/posts': 'Seuls les administrateurs', 'nodes/backup': 'aucune sauvegarde', 'nodes/faces': 'Elle est en service',
    'nodes/post/kidira': 'Seuls les administrateurs',
  }
  for (const role of ['supervisor', 'keeper', 'auditor']) {
    const page = pages[role]
    const refused = []
    page.on('response', (response) => response.status() === 403 && refused.push(response.url()))
    for (const [address, text] of Object.entries(addresses)) {
      await visit(page, address, text)
      await page.locator('main .placeholder').waitFor({ state: 'detached' })
      await shot(page, `${role}-${address.replaceAll('/', '-')}`)
      const acts = role === 'keeper' && address === 'nodes/faces' ? ['Chercher les photos à l’envers'] : []
      assert.deepEqual(await page.getByRole('main').getByRole('button').allInnerTexts(), acts, `${role} at ${address}`)
    }
    assert.deepEqual(refused, [], role)
  }
  await pages.supervisor.getByRole('listitem').filter({ hasText: 'kidira' }).waitFor()
}

/** Takes the key and a backup by the page, and runs its commands as they are written, with this test's files. */
async function checkBackups({ home, pages: { administrator: page } }) {
  await visit(page, 'nodes/backup', 'Données communes')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const [key, backup, fresh] = ['backup.key', 'vigie.backup', 'fresh.yaml'].map((name) => join(home.dir, name))
  const files = { 'backup.key': key, 'vigie.backup': backup, '/etc/vigie/vigie.yaml': fresh }
  async function download(control, file) {
    const [saved] = await Promise.all([page.waitForEvent('download'), control.click()])
    await saved.saveAs(file)
  }
  async function copy(title) {
    await page.getByRole('button', { name: `Copier · ${title}` }).click()
    await page.getByRole('button', { name: `Copié · ${title}` }).waitFor()
    return page.evaluate(() => navigator.clipboard.readText())
  }
  async function run(title, ...more) {
    const [, ...words] = (await copy(title)).match(/'[^']*'|\S+/g)
    return home.vigie(...words.map((word) => files[word] ?? word.replaceAll("'", '')), ...more)
  }
  await download(page.getByRole('button', { name: 'Télécharger la clé' }), key)
  await page.getByLabel('Choisir backup.key').setInputFiles(home.nodes[0].config)
  await page.getByText('Ce fichier n’est pas la clé').waitFor()
  await shot(page, 'backup-key', { fullPage: true })
  await page.getByLabel('Choisir backup.key').setInputFiles(key)
  await page.getByText('La clé est encore sur les serveurs').waitFor({ state: 'detached' })
  await press(page, 'Sauvegarder maintenant')
  await press(page, 'Sauvegarder')
  await download(page.getByRole('button', { name: /^Télécharger · SEN-/ }).first(), backup)
  await run('Vérifier une sauvegarde')
  await page.getByText('Pas encore', { exact: true }).waitFor({ state: 'detached' })
  await home.vigie('settings', 'set', `backup.to=${join(home.dir, 'unmounted')}`, '--yes')
  await page.getByText('La dernière tentative a échoué').waitFor()
  await page.getByText('Destination : ses fichiers sont inconnus').waitFor()
  await accessible(page, 'backups')
  await fits(page, 'backups')
  await shot(page, 'backups', { fullPage: true })
  await page.setViewportSize({ width: 360, height: 640 })
  await shot(page, 'backups-phone', { fullPage: true })
  await run('Remplacer la clé des données communes')
  const config = await readFile(home.nodes[1].config, 'utf8')
  await writeFile(fresh, config.replaceAll(join(home.dir, home.nodes[1].name), join(home.dir, 'fresh')))
  await run('Restaurer une sauvegarde', '--context', join(home.dir, 'fresh.json'))
}

async function checkNotice({ home, neighbours: { MLI: mali }, pages, wanted }) {
  async function seat(login) {
    const { page } = await tablet(pages.officer.context().browser(), mali.url())
    await signIn(page, mali, login, await mali.user(login, 'supervisor'))
    await page.getByRole('button', { name: 'Menu', exact: true }).waitFor()
    return page
  }
  const [there, second] = [await seat('m.traore'), await seat('a.keita')]
  await mali.waitFor(0, () => mali.vigie('entry', 'get', wanted.first.id))
  const probe = { names: [{ full: wanted.name }], birth: { date: wanted.birth }, purpose: 'border_check', reason: 'passage' }
  const { receipt } = await post(there, 'match', probe)
  const { id } = await post(there, 'adjudications', { receipt, entry_id: wanted.first.id, verdict: 'possible' })
  for (const page of [there, second]) await post(page, `adjudications/${id}/verdicts`, { verdict: 'confirmed', grounds: ['fingerprints'] })
  await post(there, `adjudications/${id}/follow-ups`, { measure: 'arrested' })
  await home.waitFor(0, async () => assert.match(JSON.stringify(await home.vigie('hit', 'reports')), new RegExp(id)))
  for (const page of [pages.supervisor, pages.auditor]) await visit(page, 'reports', /Mali\s: Même personne/)
  const notice = pages.supervisor.getByRole('article')
  await notice.getByRole('link', { name: wanted.name }).waitFor()
  await notice.getByText('RP 112/2025').waitFor()
  await notice.locator('img').evaluate((photo) => photo.decode())
  assert.doesNotMatch(await notice.innerText(), new RegExp(wanted.first.id))
  assert.doesNotMatch(await pages.auditor.getByRole('article').innerText(), /WEXOLAR/)
  await accessible(pages.supervisor, 'notice')
  await shot(pages.supervisor, 'notice')
}

test('machines and partners say whether they are in step', { skip: missing && `missing ${missing}` }, async (t) => {
  const country = await openCountry(t)
  await t.test('an administrator has a page for each post and partner', () => checkAdministrator(country))
  await t.test('other roles see states, and no act', () => checkReaders(country))
  await t.test('a partner’s notice names its person', () => checkNotice(country))
  await t.test('the page of backups hands over their key and files, and its commands work', () => checkBackups(country))
  assert.deepEqual(Object.values(country.seats).flatMap(({ wrong }) => wrong), [])
})
