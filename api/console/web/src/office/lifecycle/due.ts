import { answer, api, type Schemas } from '../../api'
import { session } from '../../session.svelte'
import { isSameOwner } from './owner'
import { readStops } from './stops'

/** An entry that its owner must assess, and why. */
export type Due = { id: string; why: 'arrest' | 'ending' | 'review'; arrest?: Schemas['Stop'] }

const endingDays = 15
const dayMillis = 86_400_000

async function listEntries(filter: { review_within?: number; ending_within?: number }) {
  const found: Schemas['EntrySummary'][] = []
  let cursor: string | undefined
  do {
    const page: Schemas['EntryList'] = await answer(api.GET('/v1/entries', { params: { query: { ...filter, cursor, limit: 100 } } }))
    found.push(...page.items)
    cursor = page.next
  } while (cursor)
  return found.sort((a, b) => Date.parse(a.expires_at) - Date.parse(b.expires_at))
}

/** Lists each due entry of the caller's service once: arrests, then those that end soon, then those to review. */
export async function listDue(): Promise<Due[]> {
  const [{ origin }, stops, ending, review] = await Promise.all([
    answer(api.GET('/v1/cluster')), readStops(), listEntries({ ending_within: endingDays }), listEntries({ review_within: 1 }),
  ])
  const owner = { ...origin, authority: session.me?.authority || origin.authority }
  const due = new Map<string, Due>()
  for (const arrest of stops.items.filter((stop) => stop.task)) due.set(arrest.entry_id, { id: arrest.entry_id, why: 'arrest', arrest })
  for (const [why, entries] of [['ending', ending], ['review', review]] as const) {
    for (const { id, origin } of entries) if (!due.has(id) && isSameOwner(origin, owner)) due.set(id, { id, why })
  }
  return [...due.values()]
}

/** Proposes the next review in a year, and an end that leaves a month for it. The review always moves, since that stores the assessment. */
export function proposeDates(entry: Schemas['Entry']) {
  const review = Math.max(session.nodeNow + 365 * dayMillis, Date.parse(entry.review_by) + dayMillis)
  const end = Math.max(Date.parse(entry.expires_at), review + 30 * dayMillis)
  const writeDay = (time: number) => new Date(time).toISOString().slice(0, 10)
  return { review: writeDay(review), end: writeDay(end) }
}
