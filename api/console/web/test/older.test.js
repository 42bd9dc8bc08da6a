// An administrator sees the partner, the post and the home that are too old. The partner is real, and the others are simulated.
// size: large
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { accessible, browse, fits, press, program, shot, sizes, tablet, visit } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))

test('what is too old is named, and a partner’s upgrade is recorded', { skip: missing && `missing ${missing}` }, async (t) => {
  const [home, mali] = [await Cluster.neighbour('SEN', 'Rosso'), await Cluster.neighbour('MLI', 'Diboli')]
  t.after(() => Promise.all([home.close(), mali.close()]))
  await home.card()
  await home.vigie('partner', 'add', ...(await mali.card()), '--courier', '--share', 'identity')
  await home.vigie('partner', 'body-version', 'MLI', '7')
  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  const look = async (name, text) => {
    for (const size of ['phone', 'desktop']) {
      await page.setViewportSize(sizes[size])
      await page.getByText(text).first().waitFor()
      await fits(page, name)
      await shot(page, `older-${name}-${size}`)
    }
    await accessible(page, name)
  }
  await signIn(page, home)
  await visit(page, 'partners/MLI')
  await look('partner', 'Il ne reçoit rien sans Vigie 1.5.0')
  await page.getByRole('tab', { name: 'Sans liaison' }).click()
  await look('courier', 'Noter sa mise à jour')
  await press(page, 'Noter sa mise à jour')
  await press(page.getByRole('dialog'), 'Noter sa mise à jour')
  await page.getByText('Noter sa mise à jour').first().waitFor({ state: 'detached' })
  assert.equal((await home.vigie('partner', 'show', 'MLI')).sending.body_version, 8)

  const status = await page.evaluate(async () => (await fetch('/v1/cluster')).json())
  const serve = (url, json) => page.route(url, (route) => route.fulfill({ headers: { 'cache-control': 'no-store' }, json }))
  const problem = { code: 'older_version', detail: 'kidira a une version trop ancienne', remedy: 'Mettez ce poste à jour.' }
  const post = { name: 'kidira', state: 'joined', condition: 'trouble', problems: [problem] }
  await serve('**/v1/edge-posts?*', { items: [post] })
  await visit(page, 'nodes/post/kidira')
  await look('post', 'kidira a une version trop ancienne')
  await serve('**/v1/cluster', { ...status, home: { post: 'kidira', addresses: [], linked: false, removed: false, outdated: true } })
  await visit(page, 'nodes')
  await look('home', 'Le centre a une version trop ancienne')
  assert.deepEqual(wrong, [])
})
