// A supervisor on a phone and an administrator take their mistakes back.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, shot, visit } from './browser.js'
import { act, findTasks } from './person.js'
import { phone } from './sizes.js'
import { chooseInMenu, findStop } from './stop.js'
import { seated, world } from './world.js'

const { cluster } = world
const seats = [
  await seated('moussa'),
  await seated('binta', { role: 'supervisor', viewport: phone }),
  await seated('fatou', { role: 'administrator' }),
  await seated('khady', { role: 'keeper' }),
]
const [desk, office, admin, keeper] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))

const list = (full, date) =>
  cluster.entry({ action: 'arrest', case_reference: 'K 7', names: [{ kind: 'primary', full }], births: [{ date }] })
const [smuggler, cousin] = [await list('Samba WEXOLAR', '1972-06-09'), await list('Demba KUVIPAT', '1990-01-12')]

const press = (page, name) => page.getByRole('button', { name, exact: true }).last().click()
const see = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor()

async function ask(page, path, data, method = data ? 'POST' : 'GET') {
  const answer = await page.request.fetch(`${world.url}/v1/${path}`, { method, data, headers: { Origin: world.url } })
  assert.ok(answer.ok(), await answer.text())
  return answer.status() === 204 ? null : answer.json()
}

const decide = (page, id, verdict) => ask(page, `adjudications/${id}/verdicts`, { verdict, grounds: ['fingerprints'] })

async function refer(birth_place, same_as) {
  const probe = { names: [{ full: 'Samba WEXOLAR' }], birth: { date: '1972-06-09' }, purpose: 'border_check', reason: 'crossing' }
  const lead = { receipt: (await ask(desk, 'match', probe)).receipt, entry_id: smuggler.id }
  const { id, attach_token: token, stop } = await ask(desk, 'adjudications', { ...lead, verdict: 'possible', same_as })
  await ask(desk, `adjudications/${id}/attachment`, { token, traveller: { names: ['Samba WEXOLAR'], birth_place } }, 'PUT')
  return { id, lead, ticket: stop.ticket }
}

const prisoner = await refer('Kolda')

test('an officer’s dissent stays with the second line', async () => {
  await decide(office, prisoner.id, 'confirmed')
  await ask(desk, 'adjudications', { ...prisoner.lead, verdict: 'not_same_person', grounds: ['interview'] })
  await visit(office, `second/${prisoner.id}`)
  await see(office, 'Un agent conteste la confirmation')
  await see(office, 'Kolda')
  await shot(office, 'mistakes-dissent')
  await decide(admin, prisoner.id, 'confirmed')
  await ask(office, `adjudications/${prisoner.id}/follow-ups`, { measure: 'arrested' })
})

test('the keeper finds the arrest in Today', async () => {
  await visit(keeper, 'today')
  await findTasks(keeper).getByText('Samba WEXOLAR').waitFor()
  await accessible(keeper)
  await shot(keeper, 'mistakes-keeper')
})

test('a stop is split, and joined again', async () => {
  const namesake = await refer('Matam', prisoner.id)
  const readStop = async () => (await ask(office, `adjudications/${namesake.id}`)).stop
  await chooseInMenu(office, 'Deux voyageurs pris pour un seul')
  await office.getByRole('link', { name: 'Voir la recherche' }).click()
  await see(office, 'Matam')
  await chooseInMenu(office, 'Deux voyageurs pris pour un seul')
  await accessible(office)
  await shot(office, 'mistakes-split')
  await press(office, 'Séparer les deux voyageurs')
  await chooseInMenu(office, 'Un seul voyageur, finalement')
  assert.equal((await readStop()).instruction.order, 'decide')
  await office.getByLabel('Son autre ticket').fill(prisoner.ticket)
  await press(office, 'Réunir les deux contrôles')
  await office.getByLabel('Son autre ticket').waitFor({ state: 'detached' })
  await chooseInMenu(office, 'Deux voyageurs pris pour un seul')
  assert.equal((await readStop()).ticket, prisoner.ticket)
})

test('a wrong attachment is set aside, and a dismissal against a confirmation is reviewed', async () => {
  const { id, lead } = await refer('Podor')
  await visit(office, `second/${id}`)
  await see(office, 'Podor')
  await chooseInMenu(office, 'Photo ou données d’un autre voyageur')
  await shot(office, 'mistakes-attachment')
  // The node refuses a request that names another correction than its last one.
  const sendOutdated = (route) => route.continue({ postData: { ...route.request().postDataJSON(), corrected_at: '2026-01-01T00:00:00Z' } })
  await office.route('**/attachment/correction', sendOutdated, { times: 1 })
  await press(office, 'Écarter l’envoi de l’agent')
  await see(office, 'ont changé entre-temps')
  await press(office, 'Écarter l’envoi de l’agent')
  await see(office, 'écarté comme erroné')
  assert.equal(await findStop(office).getByText('Podor').count(), 0)
  await ask(desk, 'adjudications', { ...lead, verdict: 'confirmed', grounds: ['interview'] })
  await decide(office, id, 'not_same_person')
  await see(office, 'un autre superviseur doit la contrôler')
  assert.equal(await office.getByRole('button', { name: 'Approuver pour ces raisons' }).count(), 0)
  await visit(admin, 'today')
  await findTasks(admin).getByText('Décision à contrôler').click()
  await press(admin, 'Approuver pour ces raisons')
  await admin.getByText('un autre superviseur doit la contrôler').waitFor({ state: 'detached' })
})

test('a link between two births asks first, and a merge is undone', async () => {
  await visit(admin, `entries/${cousin.id}`)
  await act(admin, 'Lier')
  const dialog = admin.getByRole('dialog')
  await dialog.locator('.search input').fill('Samba WEXOLAR')
  await dialog.locator('.search button').click()
  await dialog.getByText('Samba WEXOLAR').click()
  await dialog.locator('table').waitFor()
  await dialog.getByLabel('Motif').fill('pris pour un seul homme')
  await press(dialog, /^Lier/)
  await see(dialog, 'Les fiches diffèrent par : la naissance')
  await shot(admin, 'mistakes-conflict')
  assert.equal((await ask(admin, `entries/${cousin.id}`)).revision, 1)
  await press(dialog, /^Lier/)
  await see(admin, 'Les fiches réunies diffèrent')

  await ask(admin, `entries/${smuggler.id}/merge`, { into: cousin.id, reason: 'pris pour un seul homme' })
  await visit(admin, `entries/${smuggler.id}`)
  await act(admin, 'Défaire la fusion')
  await dialog.getByLabel('Motif').fill('ce sont deux cousins')
  await press(dialog, 'Défaire la fusion')
  await see(admin, 'La fusion est défaite')
  assert.equal((await ask(admin, `adjudications/${prisoner.id}`)).entry_name, 'Samba WEXOLAR')
})
