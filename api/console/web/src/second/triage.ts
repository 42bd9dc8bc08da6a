// Where a record stands in the second line's queue.
import type { Schemas } from '../api'

type Adjudication = Schemas['Adjudication']
export type Group = 'release' | 'waiting' | 'review' | 'decided'

/** Reports whether the entry has ended while the traveller may still be waiting or held. Nobody is stopped without a verdict. */
export function mustRelease(a: Adjudication): boolean {
  const isFree = !a.steps.length || a.status === 'not_same_person' || a.follow_ups?.at(-1)?.measure === 'released'
  return !!a.entry_now?.ended && !isFree
}

export function findGroup(a: Adjudication): Group {
  // A node that is cut off knows that an entry has ended, but cannot close its record.
  if (a.attention === 'release' || (a.status === 'possible' && mustRelease(a))) return 'release'
  if (a.entry_now?.ended) return 'decided'
  if (a.attention) return 'review'
  return a.status === 'possible' ? 'waiting' : 'decided'
}

/** The action that the entry asks for now. Readers who are not told get the one that the record was opened with. */
export const findAction = ({ entry_now: now, action }: Adjudication) =>
  now?.ended || now?.unknown || now?.may_have_expired ? undefined : (now?.action ?? action)

const priorities = ['urgent', 'high', 'normal'] as const

export function findPriority(a: Adjudication): (typeof priorities)[number] {
  if (a.entry_now?.warnings?.length) return 'urgent'
  return a.awaits || findAction(a) === 'arrest' ? 'high' : 'normal'
}

/** Orders by priority, and then by who has waited longest. */
export function compareUrgency(a: Adjudication, b: Adjudication): number {
  return priorities.indexOf(findPriority(a)) - priorities.indexOf(findPriority(b)) || Date.parse(a.searched_at) - Date.parse(b.searched_at)
}
