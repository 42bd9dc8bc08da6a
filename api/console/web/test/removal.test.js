// An administrator removes a node that runs and one that is off, and sees which post has the home's addresses.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { accessible, browse, fits, program, shot, sizes, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))

async function removeNode(page, name) {
  await page.getByRole('button', { name: `Actions · ${name}` }).click()
  await page.getByRole('menuitem', { name: `Exclure ${name}` }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('puis efface ses copies').waitFor()
  await shot(page, 'removal-question')
  await dialog.getByRole('button', { name: `Exclure ${name}`, exact: true }).click()
}

test('a removal says whether the travellers are erased', { skip: missing && `missing ${missing}` }, async (t) => {
  const home = await Cluster.neighbour('SEN', 'Rosso')
  t.after(() => home.close())
  for (const name of ['diama', 'karang']) {
    const { token } = await home.vigie('token', 'create', '--role', 'nonvoter')
    await home.add(name, ['join', '--token', token], ['faces.engine=off'])
  }
  const address = home.nodes[0].partners
  await home.card()
  const post = await Cluster.joinAsPost(home, 'salemata', address)
  t.after(() => post.close())
  await home.waitFor(0, async () => assert.equal((await home.vigie('cluster', 'post', 'list')).items[0].home_addresses, 'known'))
  await post.stop(0)
  await home.vigie('country', 'setup', '--name', 'DPAF', '--address', address, '--address', '127.0.0.1:1')
  await home.stop(2)

  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  await signIn(page, home)
  await page.getByRole('navigation').getByRole('link', { name: 'Machines' }).click()
  await removeNode(page, 'diama')
  await page.getByRole('status').getByText('diama est exclu et a effacé ses copies').waitFor()
  await removeNode(page, 'karang')
  await page.getByRole('status').getByText('karang est exclu, mais n’a pas confirmé').waitFor()
  await shot(page, 'removal', { fullPage: true })
  await accessible(page, 'removal')
  await fits(page, 'removal')
  await page.getByRole('tab', { name: 'Postes' }).click()
  await page.getByRole('link', { name: /^salemata/ }).click()
  await page.getByText('N’a pas appris 127.0.0.1:1').waitFor()
  assert.deepEqual(wrong, [])
})
