// Where a record stands in the second line's queue.
import type { Schemas } from '../api'
import { readFacts } from '../facts'

type Adjudication = Schemas['Adjudication']
export type Group = 'call_owner' | 'release' | 'waiting' | 'conflict' | 'hand_over' | 'review' | 'decided'

export function findGroup({ attention, instruction }: Adjudication): Group {
  if (attention === 'release' || attention === 'call_owner' || attention === 'conflict') return attention
  const order = instruction?.order
  if (order === 'hand_over') return order
  if (attention) return 'review'
  return order === 'decide' || order === 'confirm' || order === 'compare_again' ? 'waiting' : 'decided'
}

/** The action that is ordered or, before a decision, that the entry asks for. Readers who are not told get the record's first one. */
export function findAction(a: Adjudication) {
  if (!a.instruction?.verdicts?.includes('confirmed')) return a.instruction?.action
  const now = readFacts(a)
  return now?.unknown || now?.may_have_expired ? undefined : (now?.action ?? a.action)
}

const priorities = ['urgent', 'high', 'normal'] as const

export function findPriority(a: Adjudication): (typeof priorities)[number] {
  if (readFacts(a)?.warnings?.length || a.instruction?.order === 'compare_again') return 'urgent'
  return a.awaits || (findAction(a) === 'arrest' && !a.unsettled) ? 'high' : 'normal'
}

/** Orders by priority, and then by who has waited longest. */
export function compareUrgency(a: Adjudication, b: Adjudication): number {
  return priorities.indexOf(findPriority(a)) - priorities.indexOf(findPriority(b)) || Date.parse(a.searched_at) - Date.parse(b.searched_at)
}
