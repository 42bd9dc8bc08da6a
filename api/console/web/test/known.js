// Pages that could state a guess as a fact: an hour without its zone, a prisoner, a key that has ended, a server that is gone.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { press, visit } from './browser.js'
import { act, findHappenings } from './person.js'
import { ask } from './printed.js'
import { laptop } from './sizes.js'
import { makeZone, scan } from './wedge.js'
import { seated, until, world } from './world.js'

const seats = [
  await seated('guichet'),
  await seated('chef.poste', { role: 'supervisor', viewport: laptop }),
  await seated('greffe', { role: 'administrator', viewport: laptop, timezoneId: 'Atlantic/Cape_Verde' }),
]
const [desk, office, admin] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))

const person = { action: 'arrest', names: [{ kind: 'primary', full: 'Samba WEXOLAR' }], births: [{ date: '1972-06-09' }] }
const entry = await world.cluster.entry(person)

test('an arrest in a zone that is not that of the papers names its zone', async () => {
  await visit(desk, 'search')
  await scan(desk, makeZone('WEXOLAR<<SAMBA', 'K51120374', { born: '720609' }).join('\n'))
  const sent = desk.waitForResponse('**/v1/adjudications')
  await press(desk, /envoyer en deuxième ligne/i)
  const { id } = await (await sent).json()
  await desk.getByText('Données du voyageur jointes').first().waitFor()
  for (const page of [office, admin]) await ask(page, `adjudications/${id}/verdicts`, { verdict: 'confirmed', grounds: ['interview'] })
  await ask(office, `adjudications/${id}/follow-ups`, { measure: 'arrested' })
  await visit(admin, `entries/${entry.id}`)
  await findHappenings(admin).filter({ hasText: /\d\d:\d\d\sUTC−1/ }).first().waitFor()
})

test('the end of a later warrant says that the man is held', async () => {
  await world.cluster.vigie('entry', 'withdraw', entry.id, '--kind', 'executed', '--reason', 'Mandat exécuté', '--yes')
  await admin.reload()
  await findHappenings(admin).filter({ hasText: 'Mandat clos comme exécuté' }).waitFor()
  const later = await world.cluster.vigie('entry', 'relist', entry.id, '--reason', 'Nouveau mandat')
  await visit(admin, `entries/${later.id}`)
  await admin.locator('header.person').getByText('Active', { exact: true }).waitFor()
  await act(admin, 'Retirer')
  // The words differ a little until the post has searched him again, and has found the later warrant.
  await admin.getByRole('dialog').getByText(/Une personne est retenue.*Rosso/).first().waitFor()
  await admin.keyboard.press('Escape')
})

test('Today says that it counts specimens apart', async () => {
  await until(async () => (await (await ask(admin, 'today')).json()).specimens > 0, 'the search was never counted')
  await visit(admin, 'today')
  await admin.getByText(/Sans compter \d+ spécimens?/).first().waitFor()
})

test('an entry that is not here is not said to be deleted', async () => {
  await visit(admin, `entries/${entry.id.replace(/.$/, (last) => (last === '0' ? '1' : '0'))}`)
  await admin.getByText('Il a pu être effacé ou refusé').first().waitFor()
})

test('a key that has ended is not active', async () => {
  await world.cluster.vigie('key', 'create', 'portique')
  const keys = await (await ask(admin, 'keys')).json()
  keys.items.find((key) => key.label === 'portique').expires_at = '2020-01-01T00:00:00Z'
  await admin.route(/\/v1\/keys(\?|$)/, (route) => route.fulfill({ headers: { 'cache-control': 'no-store' }, json: keys }))
  await visit(admin, 'accounts')
  await admin.getByRole('tab', { name: 'Clés d’API' }).click()
  await admin.getByRole('row').filter({ hasText: 'portique' }).getByText('Expirée').waitFor()
})

test('a server that no longer answers the page is not shown to lead', async () => {
  await visit(admin, 'nodes')
  const leader = admin.getByRole('main').getByText(/^Dirige/)
  await leader.waitFor()
  await admin.route('**/v1/cluster', (route) => route.abort())
  await leader.waitFor({ state: 'detached' })
  await admin.getByRole('main').getByRole('listitem').first().waitFor()
  assert.equal(await admin.getByText('Serveurs votants en ligne').count(), 0)
})
