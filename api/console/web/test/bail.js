// A man who was handed over is met again. First the post says that he is free, and then the owner.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, press, shot, visit } from './browser.js'
import { findHappenings } from './person.js'
import { ask } from './printed.js'
import { laptop } from './sizes.js'
import { findBanner } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { seated, world } from './world.js'

const seats = [
  await seated('guichet'),
  await seated('chef.poste', { role: 'supervisor', viewport: laptop }),
  await seated('greffe', { role: 'administrator', viewport: laptop }),
]
const [desk, office, admin] = seats.map((seat) => seat.page)
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))

const person = { action: 'arrest', names: [{ kind: 'primary', full: 'Samba WEXOLAR' }], births: [{ date: '1972-06-09' }] }
const entry = await world.cluster.entry(person)
const handOver = (id) => ask(office, `adjudications/${id}/follow-ups`, { measure: 'handed_over', recipient: 'Parquet' })

async function makeHit() {
  await visit(desk, 'search')
  await scan(desk, makeZone('WEXOLAR<<SAMBA', 'K51120374', { born: '720609' }).join('\n'))
  const sent = desk.waitForResponse('**/v1/adjudications')
  await press(desk, /envoyer en deuxième ligne/i)
  const { id } = await (await sent).json()
  await desk.getByText('Données du voyageur jointes').first().waitFor()
  await press(desk, 'Voyageur suivant')
  for (const page of [office, admin]) await ask(page, `adjudications/${id}/verdicts`, { verdict: 'confirmed', grounds: ['interview'] })
  return id
}

async function look(page, name) {
  await accessible(page, name)
  await shot(page, `bail-${name}`, { fullPage: true })
}

let second

test('the second line says that it has met the same man again, and the stop goes on', async () => {
  await handOver(await makeHit())
  second = await makeHit()
  await visit(office, `second/${second}`)
  await findBanner(office, 'appelez').waitFor()
  await look(office, 'asked')
  await press(office, 'Même personne, libérée depuis')
  await look(office, 'free-again')
  await press(office, 'Noter que la personne a été libérée')
  await findBanner(office, 'appelez').waitFor({ state: 'detached' })
  await handOver(second)
})

test('the owner says that he is free, and takes it back', async () => {
  await visit(admin, `entries/${entry.id}`)
  const freed = findHappenings(admin).filter({ hasText: 'Libre de nouveau depuis sa remise' })
  await findHappenings(admin).filter({ hasText: /Vigie ne sait pas ce qui a suivi/ }).first().waitFor()
  await look(admin, 'case')
  assert.equal(await freed.count(), 1)
  assert.equal(await admin.getByText('Aucun appel noté').count(), 0)
  await press(admin, 'Il est de nouveau libre')
  await admin.getByRole('dialog').getByRole('button', { name: 'Il est de nouveau libre' }).click()
  await freed.nth(1).waitFor()
  await look(admin, 'freed')
  await freed.filter({ hasText: 'selon le service signalant' }).getByRole('button', { name: 'Noté libre par erreur' }).click()
  await admin.getByRole('dialog').getByRole('button', { name: 'Noté libre par erreur' }).click()
  await freed.nth(1).waitFor({ state: 'detached' })
})
