// Drives a post through seeded acts. After each, the screen must agree with the node. VIGIE_SEED and VIGIE_ACTS choose another story.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { browse, shot, sizes, tablet } from './browser.js'
import { Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'
import { openLink } from './link.js'
import { acts } from './randomacts.js'
import { checkScreen, settle } from './randomcheck.js'

const seed = Number(process.env.VIGIE_SEED ?? 1)
const length = Number(process.env.VIGIE_ACTS ?? 150)
const surnames = `KVORRAMBE JAXTRUPP WEXOLAR QUAZTREB VZOTHER DRAZKOVEL XERBAVIK YXTAMBEL WOJUKRI ZUVAKOR QWELIMBO VORLAXE
  XUMBERTO PLIXNOR GRUVZAK THYXEL BRAQUOZ FLUZWICK`.split(/\s+/)

/** Gives a generator of numbers from 0 to 1, by Park and Miller's rule. */
function makeRandom(seed) {
  let state = (seed * 2654435761) % 2147483647 || 1
  return () => (state = (state * 48271) % 2147483647) / 2147483647
}

/** Starts a home with its list, and an edge post with an officer and a supervisor behind a link that can be cut. */
async function openPost(t) {
  const home = await Cluster.neighbour('SEN', 'Dakar')
  t.after(() => home.close())
  const listed = []
  for (const [i, surname] of surnames.entries()) {
    const person = { surname, name: `Issiaka ${surname}`, birth: `${1960 + 2 * i}-06-${10 + i}` }
    const entry = await home.entry({ action: 'refuse', names: [{ kind: 'primary', full: person.name }], births: [{ date: person.birth }] })
    listed.push({ ...person, entry: entry.id })
  }
  await home.card()
  const link = await openLink(home.nodes[0].partners)
  const post = await Cluster.joinAsPost(home, 'kidira', link.address, { comparesFaces: false })
  t.after(() => post.close())
  await post.waitFor(0, async () => {
    const { stamp } = await post.vigie('status')
    assert.ok(stamp.connected && !stamp.incomplete)
  })
  const browser = await browse(portraits[0], post.dir)
  t.after(() => browser.close())
  async function seat(login, role, options) {
    const seated = await tablet(browser, post.url(), options)
    const oneTime = await home.user(login, role, 'kidira')
    await post.waitFor(0, async () => assert.ok(JSON.stringify(await post.vigie('user', 'list')).includes(login)))
    await signIn(seated.page, post, login, oneTime)
    await seated.page.getByRole('button', { name: 'Menu', exact: true }).waitFor()
    return seated
  }
  const { page: supervisor } = await seat('f.sarr', 'supervisor')
  const { page, wrong } = await seat('a.diop', 'officer', { viewport: sizes.desktop, hasTouch: false, clock: true })
  return { page, wrong, supervisor, link, listed, url: post.url() }
}

/** Chooses one of the acts that are possible now. Those that were seldom done come first, so that a short story has them all. */
function chooseAct(story, done) {
  const possible = acts.filter((act) => act.when(story))
  const weights = possible.map((act) => (act.weight ?? 1) / (1 + done.filter((name) => name === act.name).length))
  let lot = story.random() * weights.reduce((sum, weight) => sum + weight)
  return possible.find((_, i) => (lot -= weights[i]) < 0)
}

test('after each random act, banner and main button agree with the node, and nothing of the last traveller remains', async (t) => {
  const post = await openPost(t)
  // screen is form, result, manifest or passenger. traveller is whom the result or the passenger's page is about.
  const story = { ...post, random: makeRandom(seed), screen: 'form', traveller: null, passengers: [], records: [], confirmed: new Set() }
  const done = []
  try {
    while (done.length < length) {
      const act = chooseAct(story, done)
      done.push(act.name)
      await act.run(story)
      await settle(async () => {
        story.records = (await (await post.page.request.get(`${post.url}/v1/me/referrals`)).json()).items
        await checkScreen(story)
      })
      assert.deepEqual(post.wrong, [])
    }
  } catch (e) {
    await shot(post.page, 'random-failure')
    throw new Error(`VIGIE_SEED=${seed}, after:\n${done.map((name, i) => `${i + 1}. ${name}`).join('\n')}\n${e.message}`, { cause: e })
  }
  if (!process.env.VIGIE_SEED) assert.deepEqual(acts.map((act) => act.name).filter((name) => !done.includes(name)), [], 'acts not tried')
})
