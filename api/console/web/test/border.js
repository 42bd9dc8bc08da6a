// Senegal with the partner Mali, and three listed persons with photos, for the tests of the first window.
import assert from 'node:assert/strict'
import { browse, tablet } from './browser.js'
import { Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'
import { windows } from './firstwindow.js'

const plain = { name: 'Modou Lamine WEXOLAR', alias: 'Pape ZORBAKANE', birth: '1984-05-14', photo: portraits[2] }
const twice = { name: 'Ousmane QUAZTREB', birth: '1979-11-03', photo: portraits[1] }
const foreign = { name: 'Karim VZOTHER', birth: '1990-02-21', photo: portraits[0] }

const describe = ({ name, birth }, change) => ({
  action: 'arrest', names: [{ kind: 'primary', full: name }], births: [{ date: birth, place: 'Kaolack' }], warnings: ['armed'],
  contact: '+221 33 800 00 00', ...change,
})

/** Sends a request as whoever is signed in on a page, and returns the answer. */
export async function post(page, path, data) {
  const { origin } = new URL(page.url())
  const answer = await page.request.post(`${origin}/v1/${path}`, { data, headers: { Origin: origin } })
  assert.ok(answer.ok(), await answer.text())
  return answer.json()
}

/** Searches a traveller at the desk by name, birth and photo, and returns the lead. */
async function search(page, { name, birth, photo }) {
  const [year, month, day] = birth.split('-')
  await page.setInputFiles('input[type=file]', photo)
  await page.getByRole('img', { name: 'Photo du voyageur, prête' }).waitFor()
  for (const [label, value] of [['Nom et prénoms', name], ['Jour', day], ['Mois', month], ['Année', year]]) {
    await page.getByLabel(label, { exact: true }).fill(value)
  }
  const answered = page.waitForResponse('**/v1/match')
  await page.getByRole('button', { name: 'Chercher', exact: true }).click()
  const lead = await (await answered).json()
  await page.getByRole('heading', { name: /à vérifier/ }).waitFor()
  return lead
}

/** Refers the traveller at a desk, and returns what the node answers for the first warrant. */
async function refer(page) {
  const sent = page.waitForResponse('**/v1/adjudications')
  const attached = page.waitForResponse('**/attachment')
  await page.getByRole('button', { name: /envoyer en deuxième ligne/i }).click()
  await attached
  return (await sent).json()
}

/** Starts both countries and a browser, which end with the test. */
export async function openBorder(t) {
  const start = (country, post) => Cluster.neighbour(country, post, { comparesFaces: true })
  const [home, mali] = await Promise.all([start('SEN', 'Rosso'), start('MLI', 'Diboli')])
  t.after(() => Promise.all([home.close(), mali.close()]))
  const [homeCard, maliCard] = [await home.card(), await mali.card()]
  await home.vigie('partner', 'add', ...maliCard, '--courier')
  await mali.vigie('partner', 'add', ...homeCard, '--courier', '--share', 'identity,templates,photo')
  await mali.entry(describe(foreign, { releasable_to: ['SEN'], contact: '+223 20 00 00 00' }), foreign.photo)
  await mali.vigie('partner', 'export', 'SEN', `${mali.dir}/SEN.feed`)
  await home.vigie('partner', 'import', `${mali.dir}/SEN.feed`)
  const names = [{ kind: 'primary', full: plain.name }, { kind: 'alias', full: plain.alias }]
  await home.entry(describe(plain, { case_reference: 'RP 340/2026', names }), plain.photo)
  const first = await home.entry(describe(twice, { case_reference: 'RP 112/2025' }), twice.photo)
  await home.entry(describe(twice, { case_reference: 'RP 77/2026', action: 'refuse', same_person_as: first.id }))
  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())

  async function seat(login, role, options) {
    const seated = await tablet(browser, home.url(), { viewport: windows[0], ...options })
    await signIn(seated.page, home, login, await home.user(login, role))
    await seated.page.getByRole('button', { name: 'Menu', exact: true }).waitFor()
    return seated
  }

  /** Refers the traveller at a desk, has two supervisors confirm him and records his arrest. Returns his record. */
  async function arrest(page) {
    const { id } = await refer(page)
    const seats = [await seat('f.sarr', 'supervisor'), await seat('m.ba', 'supervisor')]
    for (const { page } of seats) await post(page, `adjudications/${id}/verdicts`, { verdict: 'confirmed', grounds: ['fingerprints'] })
    await post(seats[0].page, `adjudications/${id}/follow-ups`, { measure: 'arrested' })
    const record = await (await seats[0].page.request.get(`${home.url()}/v1/adjudications/${id}`)).json()
    await Promise.all(seats.map(({ context }) => context.close()))
    await page.getByRole('heading', { name: /Interpellation/ }).waitFor()
    return record
  }

  return { home, seat, search, refer, arrest, plain, twice, foreign, strangerPhoto: portraits[3] }
}
