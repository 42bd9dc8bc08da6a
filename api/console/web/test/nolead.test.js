// The desk says "No lead" neither of a listed minor, nor while the post lacks a part of its list.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { accessible, browse, program, shot, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'
import { windows } from './firstwindow.js'
import { openLink } from './link.js'

const missing = [program, binary, ...portraits].find((file) => !existsSync(file))
const options = { skip: missing && `missing ${missing}` }

async function openDesk(t, cluster) {
  const browser = await browse(portraits[0], cluster.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, cluster.url(), { viewport: windows[0] })
  await signIn(page, cluster, 'a.diop', await cluster.user('a.diop'))
  t.after(() => assert.deepEqual(wrong, []))
  return page
}

async function search(page, name, year) {
  for (const [label, value] of [['Nom et prénoms', name], ['Jour', '14'], ['Mois', '03'], ['Année', String(year)]]) {
    await page.getByLabel(label, { exact: true }).fill(value)
  }
  await page.getByRole('button', { name: 'Chercher', exact: true }).click()
}

async function expectBanner(page, name, tone, picture) {
  await page.locator(`.outcome[data-tone=${tone}]`).getByRole('heading', { name }).waitFor()
  assert.doesNotMatch(await page.locator('main').innerText(), /Aucune piste/)
  await accessible(page, picture)
  for (const viewport of [windows[1], windows[0]]) {
    await page.setViewportSize(viewport)
    await shot(page, `${picture}-${viewport.width}`)
  }
}

async function screenManifest(page, row) {
  await page.evaluate(() => (location.hash = '#/manifest'))
  await page.getByRole('heading', { name: /manifeste/i, level: 1 }).waitFor()
  const buffer = Buffer.from(`Nom;Prénom;Date de naissance\n${row}\n`)
  await page.setInputFiles('input[type=file]', { name: 'bus.csv', mimeType: 'text/csv', buffer })
  await page.locator('main button.main').click()
}

test('for a listed minor the officer fetches the supervisor', options, async (t) => {
  const home = await Cluster.neighbour('SEN', 'Rosso')
  t.after(() => home.close())
  const year = new Date().getUTCFullYear() - 16
  const names = [{ kind: 'primary', full: 'Ilo QUAZTREB' }]
  await home.entry({ action: 'arrest', names, births: [{ date: `${year}-03-14` }], warnings: ['armed'] })
  const page = await openDesk(t, home)
  await search(page, 'Ilo Quaztreb', year)
  await expectBanner(page, 'Allez chercher le superviseur', 'danger', 'minor')
  assert.doesNotMatch(await page.locator('main').innerText(), /armé|interpell/i)

  await screenManifest(page, `QUAZTREB;Ilo;14/03/${year}`)
  await page.locator('.travellers.refer').getByText('allez chercher le superviseur').waitFor()
  await shot(page, 'minor-manifest')
})

test('a post that lacks a part of its list says so', options, async (t) => {
  const home = await Cluster.neighbour('SEN', 'Rosso')
  t.after(() => home.close())
  await home.card()
  const spell = (n) => [...n.toString(20)].map((digit) => `${'bcdfghjklmnpqrstvwxz'[parseInt(digit, 20)]}a`).join('')
  const rows = Array.from({ length: 1500 }, (_, i) => `Zo${spell(8000 + i)} Xu${spell(9000 + i * 7)};${i}/26`)
  const file = join(home.dir, 'wanted.csv')
  await writeFile(file, ['Nom;Dossier', ...rows].join('\n'))
  const end = `${new Date().getFullYear() + 1}-06-01`
  const fields = ['category=smuggler', 'action=arrest', 'legal_basis=test', 'offence=test', `expires_at=${end}`]
  await home.vigie('import', 'file', file, ...fields.flatMap((field) => ['--set', field]))
  const link = await openLink(home.nodes[0].partners)
  link.mend(45_000)
  const post = await Cluster.joinAsPost(home, 'kidira', link.address, { comparesFaces: false })
  t.after(() => post.close())
  await post.waitFor(0, () => assert.ok(link.isCut()))

  const page = await openDesk(t, post)
  await search(page, 'Awa Tendeng', 1996)
  await expectBanner(page, 'Non contrôlé : liste incomplète', 'warn', 'incomplete')
  await page.getByRole('banner').getByText('Liste incomplète').waitFor()
  await screenManifest(page, 'TENDENG;Awa;14/03/1996')
  await page.locator('.travellers.not_screened').getByText('pas encore toute la liste').waitFor()

  link.mend()
  await post.waitFor(0, async () => assert.ok(!(await post.vigie('status')).stamp.incomplete))
  await page.evaluate(() => (location.hash = '#/search'))
  await page.getByRole('button', { name: 'Voyageur suivant' }).click()
  await search(page, 'Awa Tendeng', 1996)
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
})
