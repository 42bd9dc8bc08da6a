// An administrator finds the one silent post among 45. That post is real, and so is the withdrawal that it lacks.
// Its five minutes of silence and the 44 other posts are simulated.
// size: large
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { accessible, browse, fits, press, program, shot, sizes, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'
import { act, findTasks } from './person.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))
const phone = '+221 33 000 00 45'
const openScreen = (page, name) => page.getByRole('navigation').getByRole('link', { name }).click()

async function simulateFleet(page) {
  const read = (path) => page.evaluate(async (url) => (await fetch(url)).json(), path)
  const [real] = (await read('/v1/edge-posts')).items
  const healthy = { ...real, deciders: 2, condition: 'ok', problems: [] }
  const at = new Date(Date.now() - 3.5 * 3_600_000).toISOString()
  const title = { fr: 'salemata ne répond plus', en: '', pt: '' }
  const silent = { ...healthy, asked_at: at, list_current_at: at, condition: 'trouble', problems: [{ code: 'silent', title }] }
  const others = Array.from({ length: 44 }, (_, i) => ({ ...healthy, name: `poste-${i + 1}`, phone: `+221 33 000 01 ${i + 10}` }))
  Object.assign(others[0], { report: undefined, condition: 'unknown', problems: [{ code: 'not_reported', detail: '' }] })
  const tasks = [{ code: 'post_silent', subject: real.name, level: 'danger', title, page: `nodes/post/${real.name}` }]
  const status = { ...(await read('/v1/cluster')), tasks, edge_posts: { total: 45, unknown: 1, troubled: [silent] } }
  const headers = { 'cache-control': 'no-store' }
  await page.route('**/v1/edge-posts?*', (route) => route.fulfill({ headers, json: { items: [silent, ...others] } }))
  await page.route('**/v1/cluster', (route) => route.fulfill({ headers, json: status }))
}

test('the silent post among 45 is found, and a withdrawal names it', { skip: missing && `missing ${missing}` }, async (t) => {
  const home = await Cluster.neighbour('SEN', 'Rosso')
  t.after(() => home.close())
  const post = await Cluster.joinAsPost(home, 'salemata', home.nodes[0].partners)
  t.after(() => post.close())
  const { id } = await home.entry({ names: [{ kind: 'primary', full: 'Oumar BALDÉ' }] })
  await post.waitFor(0, () => post.vigie('entry', 'get', id))
  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  await signIn(page, home)
  await page.evaluate(() => (location.hash = '#/nodes/post/salemata'))
  await press(page, 'Changer le téléphone')
  await page.getByRole('dialog').getByRole('textbox').fill(phone)
  await press(page, 'Enregistrer')
  await page.getByText(phone).waitFor()

  await post.stop(0)
  await simulateFleet(page)
  await openScreen(page, /Aujourd/)
  await page.getByRole('link', { name: 'salemata ne répond plus' }).click()
  await page.getByRole('heading', { name: 'salemata', level: 1 }).waitFor()
  assert.ok((await page.getByText(phone).first().boundingBox()).y < sizes.desktop.height, 'the phone is seen without scrolling')
  await page.getByText(/^Inconnu depuis le/).waitFor()
  await page.evaluate(() => (location.hash = '#/nodes/posts'))
  const rows = page.getByRole('region', { name: 'Postes ayant leur propre serveur' }).getByRole('listitem')
  await rows.nth(44).waitFor()
  assert.match(await rows.first().innerText(), /salemata.*À traiter/s)
  assert.equal(await rows.getByText('À traiter').count(), 1)
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= 3 * innerHeight))
  await shot(page, 'fleet', { fullPage: true })
  await accessible(page, 'fleet')
  await fits(page, 'fleet')
  await rows.nth(7).getByRole('link').click()
  await page.getByRole('heading', { name: 'poste-7', level: 1 }).waitFor()

  await page.evaluate((entry) => (location.hash = `#/entries/${entry}`), id)
  await act(page, 'Suspendre')
  await page.getByRole('dialog').getByText('Personne n’attend ni n’est retenu').waitFor()
  await page.getByRole('dialog').getByRole('textbox').fill('identité à vérifier')
  await press(page.getByRole('dialog'), 'Suspendre')
  const toCall = page.getByRole('status').filter({ hasText: phone })
  await toCall.getByText('cette fiche').waitFor()
  await shot(page, 'fleet-withdrawal')
  await page.unroute('**/v1/cluster')
  await openScreen(page, /Aujourd/)
  await findTasks(page).getByRole('link', { name: /Appelez salemata.*Un retrait.*000 00 45/ }).waitFor()
  assert.deepEqual(wrong, [])
})
