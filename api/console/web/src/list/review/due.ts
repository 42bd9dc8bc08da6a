import { answer, api, type Schemas, session } from '../../office/kit'
import { readStops } from '../../person/stops'
import { horizonDays } from './horizon'

/** An entry that its owner must assess, and why. */
export type Due = { id: string; why: 'arrest' | 'ran_out' | 'ending' | 'review'; arrests?: Schemas['Stop'][] }

const dayMillis = 86_400_000

/** How many due entries are read at a time. Reading them all would count as looking through the list. */
const batchSize = 50

export function explainDue({ id, expires_at, status }: Schemas['EntrySummary']): Due {
  if (status === 'expired') return { id, why: 'ran_out' }
  return { id, why: Date.parse(expires_at) - session.nodeNow <= horizonDays * dayMillis ? 'ending' : 'review' }
}

/**
 * Lists the next due entries of the caller's service but those that were seen: arrests, and then the others by their end. `left` also
 * counts those that are not read yet. No entry ends before its review, so the due reviews include the ends.
 */
export async function listDue(seen: string[]): Promise<{ items: Due[]; left: number }> {
  const due = new Map<string, Due>()
  for (const arrest of (await readStops()).items.filter((stop) => stop.task && !seen.includes(stop.entry_id))) {
    const earlier = due.get(arrest.entry_id)?.arrests ?? []
    due.set(arrest.entry_id, { id: arrest.entry_id, why: 'arrest', arrests: [...earlier, arrest] })
  }
  for (let offset = 0; ; offset += batchSize) {
    const query = { review_within: horizonDays, sort: 'expires_at', offset, limit: batchSize }
    const { items, total = 0 } = await answer(api.GET('/v1/entries', { params: { query } }))
    for (const entry of items.filter(({ id }) => !due.has(id) && !seen.includes(id))) due.set(entry.id, explainDue(entry))
    const unread = Math.max(total - offset - batchSize, 0)
    if (due.size || !unread) return { items: [...due.values()], left: due.size + unread }
  }
}

/** Proposes the next review in a year, and an end that leaves a month for it. The review always moves, since that stores the assessment. */
export function proposeDates(entry: Schemas['Entry']) {
  const review = Math.max(session.nodeNow + 365 * dayMillis, Date.parse(entry.review_by) + dayMillis)
  const end = Math.max(Date.parse(entry.expires_at), review + 30 * dayMillis)
  const writeDay = (time: number) => new Date(time).toISOString().slice(0, 10)
  return { review: writeDay(review), end: writeDay(end) }
}
