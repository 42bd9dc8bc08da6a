// What stands below a choice is the answer to what was chosen last.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { admin } from './officeseat.js'
import { held, world } from './world.js'

const asks = (page, of) => page.waitForRequest((r) => of(new URL(r.url())))

test('what a service would see is not shown below the name of another one', async () => {
  for (const [login, service] of [['xport', 'Port'], ['xmarine', 'Marine']]) await world.cluster.vigie('user', 'add', login, '--role', 'officer', '--service', service)
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Lamine Xoba' }] })
  const { page, context, wrong } = await admin('Personnes')
  const seenBy = (service) => (u) => u.pathname === `/v1/services/${service}/entries/${id}`
  const go = await held(page, seenBy('Port'))
  await page.evaluate((at) => (location.hash = at), `#/entries/${id}/sharing`)
  const viewer = page.getByRole('region', { name: 'Ce que d’autres en verraient' }).getByLabel('Qui')
  const first = asks(page, seenBy('Port'))
  await viewer.selectOption('/Port')
  await first
  const second = asks(page, seenBy('Marine'))
  await viewer.selectOption('/Marine')
  await second
  go()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('figures are shown by year, too', async () => {
  const { page, context, wrong } = await admin('Rapports')
  const asked = asks(page, (u) => u.pathname === '/v1/statistics' && u.searchParams.get('period') === 'year')
  await page.getByLabel('Période').selectOption('year')
  await asked
  assert.deepEqual(wrong, [])
  await context.close()
})
