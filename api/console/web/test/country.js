// A country of real nodes: three voters, edge posts and partners, with a wanted man who is held and a namesake who waits.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { post } from './border.js'
import { browse, tablet } from './browser.js'
import { Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'
import { laptop } from './sizes.js'

const wanted = { name: 'Modou Lamine WEXOLAR', birth: '1984-05-14', photo: portraits[2] }

const describe = (name, birth, change) => ({
  action: 'arrest', names: [{ kind: 'primary', full: name }], births: [{ date: birth, place: 'Kaolack' }], nationalities: ['SEN'],
  offence: 'Trafic de migrants', contact: '+221 33 800 00 00', specimen: false, ...change,
})

/** Starts the country and a browser, which end with the test. Only the first voter compares faces. */
export async function openCountry(t, { posts = ['kidira', 'moussala'], partners = ['MLI'] } = {}) {
  const keep = (cluster) => (t.after(() => cluster.close()), cluster)
  const home = keep(await Cluster.neighbour('SEN', 'Rosso', { comparesFaces: true }))
  for (const name of ['dakar-2', 'thies']) await home.addVoter(name)
  const card = await home.card()
  const neighbours = {}
  for (const code of partners) {
    const other = (neighbours[code] = keep(await Cluster.neighbour(code, 'Diboli')))
    await home.vigie('partner', 'add', ...(await other.card()), '--share', 'identity,case')
    await other.vigie('partner', 'add', ...card, '--share', 'identity,case')
    await other.entry(describe(`Karim VZOTHER-${code}`, '1990-02-21', { releasable_to: ['SEN'], case_reference: `${code} 7/2026` }))
  }
  const warrant = { warnings: ['armed'], releasable_to: partners.slice(0, 1), case_reference: 'RP 112/2025' }
  const first = await home.entry(describe(wanted.name, wanted.birth, warrant), wanted.photo)
  const second = await home.entry(describe(wanted.name, wanted.birth, { case_reference: 'RP 340/2026', same_person_as: first.id }))
  await home.entry(describe('Ousmane QUAZTREB', '1979', { case_reference: 'RP 77/2026', action: 'locate' }))
  const edges = {}
  for (const name of posts) edges[name] = keep(await Cluster.joinAsPost(home, name, home.nodes[0].partners, { comparesFaces: false }))
  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())

  /** Signs a new account in, at a laptop with a mouse. */
  async function seat(login, role, options) {
    const seated = await tablet(browser, home.url(), { viewport: laptop, hasTouch: false, ...options })
    await signIn(seated.page, home, login, await home.user(login, role))
    await seated.page.getByRole('button', { name: 'Menu', exact: true }).waitFor()
    return seated
  }

  const seats = {}
  const staff = { officer: 'a.diop', supervisor: 'f.sarr', keeper: 'k.faye', auditor: 'i.sow', administrator: 'm.ndao' }
  for (const [role, login] of Object.entries(staff)) seats[role] = await seat(login, role)
  const pages = Object.fromEntries(Object.entries(seats).map(([role, { page }]) => [role, page]))

  /** Has the officer search a traveller under the wanted man's name, and refer him. Returns the record. */
  async function refer(photo) {
    const probe = { names: [{ full: wanted.name }], birth: { date: wanted.birth }, photos: [{ image: await readFile(photo, 'base64') }] }
    const { receipt, candidates } = await post(pages.officer, 'match', { ...probe, purpose: 'border_check', reason: 'Contrôle au bac' })
    assert.ok(candidates.length, 'the wanted man gives no lead')
    return post(pages.officer, 'adjudications', { receipt, entry_id: candidates[0].entry_id, verdict: 'possible' })
  }

  /** Refers the wanted man, has two persons confirm him, and records his arrest. Returns the record. */
  async function arrest() {
    const record = await refer(wanted.photo)
    const verdict = { verdict: 'confirmed', grounds: ['fingerprints'] }
    for (const page of [pages.supervisor, pages.administrator]) await post(page, `adjudications/${record.id}/verdicts`, verdict)
    await post(pages.supervisor, `adjudications/${record.id}/follow-ups`, { measure: 'arrested' })
    return record
  }

  return { home, neighbours, edges, seats, pages, seat, wanted: { ...wanted, first, second }, refer, arrest }
}
