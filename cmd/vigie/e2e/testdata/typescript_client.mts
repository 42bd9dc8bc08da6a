// The calls of docs/guide/api.md, through openapi-fetch and the types that openapi-typescript has generated.
import createClient from 'openapi-fetch'
import type { components, paths } from './vigie.js'

async function read<T>(call: Promise<{ data?: T; error?: unknown; response: Response }>): Promise<T> {
  const { data, error, response } = await call
  if (!response.ok) throw new Error(`${response.url}: ${JSON.stringify(error)}`)
  return data as T
}

function expect<T>(got: T, want: T): void {
  if (got !== want) throw new Error(`got ${got}, want ${want}`)
}

const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString()

function makeWarrant(full: string, number: number): components['schemas']['EntryInput'] {
  return {
    names: [{ kind: 'primary', full }], births: [{ date: '1972-05-17' }], category: 'smuggler', action: 'locate',
    offence: 'smuggling of migrants', legal_basis: `warrant ${number}/2026`, case_reference: `DKR-2026-${number}`,
    issued: inDays(-2), review_by: inDays(300), expires_at: inDays(600),
  }
}

/** photo is a portrait in base64. */
export async function run(baseUrl: string, key: string, listKey: string, photo: string): Promise<void> {
  const gate = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${key}` } })
  const registry = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${listKey}` } })

  const first = await read(gate.POST('/v1/match', {
    body: { names: [{ full: 'Mamadu Specimen' }], birth: { date: '1984-03-12' }, purpose: 'test', reason: 'first call' },
  }))
  expect(first.outcome, 'none')

  const added = await read(registry.POST('/v1/entries', {
    params: { header: { 'Idempotency-Key': 'warrant-12-2026' } }, body: makeWarrant('Landing SPECIMEN', 12),
  }))
  const path = { entry: added.id }
  const changed = await read(registry.PATCH('/v1/entries/{entry}', {
    params: { path, header: { 'If-Match': '"1"' } }, body: { nationalities: ['SEN'], reason: 'stated in the warrant' },
  }))
  expect(changed.revision, 2)
  await read(registry.POST('/v1/entries/{entry}/faces', { params: { path }, body: { photo: { image: photo } } }))

  const lead = await read(gate.POST('/v1/match', { body: { photos: [{ image: photo }], purpose: 'test', reason: 'first photo' } }))
  expect(lead.outcome, 'refer')
  const record = await read(gate.POST('/v1/adjudications', {
    body: { receipt: lead.receipt ?? '', entry_id: added.id, verdict: 'possible' },
  }))
  await read(gate.PUT('/v1/adjudications/{adjudication}/attachment', {
    params: { path: { adjudication: record.id } },
    body: { token: record.attach_token ?? '', traveller: { names: ['Landing Specimen'], birth: '1972-05-17' } },
  }))
  await read(gate.GET('/v1/me/referrals'))
  await read(registry.POST('/v1/entries/{entry}/withdraw', { params: { path }, body: { kind: 'lifted', reason: 'lifted by the court' } }))

  const params = { path: { batch: 'cases-0412' } }
  const sent = await read(registry.POST('/v1/imports/{batch}/entries', {
    params, body: { lines: [{ line: 1, reference: 'W-2026-77', entry: makeWarrant('Kemo SPECIMEN', 77) }] },
  }))
  expect(sent.results[0].outcome, 'created')
  await read(registry.POST('/v1/imports/{batch}/withdrawals', {
    params, body: { reason: 'lifted by the court', entries: [{ reference: 'W-2026-77', kind: 'lifted' }] },
  }))
  const since = await read(registry.GET('/v1/entries', { params: { query: { since: 'start' } } }))
  expect(since.changes?.entries.length, 2)
}
