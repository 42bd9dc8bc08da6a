// Where a record stands in the second line's queue.
import type { Schemas } from '../lib/api'
import { readFacts } from '../referral/facts'
import { isRaised, listLeading, listSameStop } from '../referral/standing'

type Adjudication = Schemas['Adjudication']
/** The groups of the queue, from its top. */
export const groups = ['held_twice', 'call_owner', 'release', 'raised', 'held', 'waiting', 'conflict', 'review', 'decided'] as const
export type Group = (typeof groups)[number]

export function findGroup(record: Adjudication): Group {
  const { attention, conflict, instruction, stop } = record
  if (attention === 'held_twice' || attention === 'raised') return attention
  if (stop?.at_post) {
    const { order } = stop.instruction
    if (order === 'release' || order === 'call_owner') return order
    return stop.held ? 'held' : 'waiting'
  }
  if (attention === 'release' || attention === 'call_owner' || (attention === 'conflict' && conflict)) return attention
  if (attention) return 'review'
  if (isRaised(record)) return 'decided' // Its traveller was seen too long ago to be near the post.
  const order = instruction?.order
  return order === 'decide' || order === 'confirm' || order === 'compare_again' ? 'waiting' : 'decided'
}

/** Keeps one record for each stop: the one that gives the order or, once the traveller has left, one that still has a task. */
export function listCards(records: Adjudication[]): Adjudication[] {
  const hasTask = (a: Adjudication) => findGroup(a) !== 'decided'
  const tasks = records.filter(hasTask)
  return listLeading(records).map((a) => (hasTask(a) ? a : (listSameStop(a, tasks)[0] ?? a)))
}

export const isDangerous = (a: Adjudication) => [readFacts(a), ...(a.stop?.leads ?? [])].some((lead) => lead?.warnings?.length)

/** Returns when the traveller was stopped, in Unix milliseconds. */
export const findStart = (a: Adjudication) => Date.parse(a.stop?.since ?? a.searched_at)

/**
 * The action that is ordered or, before a decision, that the entry asks for. Readers who are not told get the record's first one.
 * A raised alert has none until its second confirmation.
 */
export function findAction(a: Adjudication) {
  if (isRaised(a)) return undefined
  if (!a.instruction?.verdicts?.includes('confirmed')) return a.instruction?.action
  const now = readFacts(a)
  return now?.unknown || now?.may_have_expired ? undefined : (now?.action ?? a.action)
}

const priorities = ['urgent', 'high', 'normal'] as const

function findPriority(a: Adjudication): (typeof priorities)[number] {
  if (isDangerous(a) || a.overdue || a.instruction?.order === 'compare_again') return 'urgent'
  return a.awaits || (findAction(a) === 'arrest' && !a.unsettled) ? 'high' : 'normal'
}

/** Orders by priority, and then by who has waited longest. */
export function compareUrgency(a: Adjudication, b: Adjudication): number {
  return priorities.indexOf(findPriority(a)) - priorities.indexOf(findPriority(b)) || findStart(a) - findStart(b)
}
