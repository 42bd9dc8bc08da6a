import type { Schemas } from './api'

/** How a record stands, from the list of referrals or from the answer to a verdict. */
export type Standing = Omit<Schemas['Referral'], 'searched_at' | 'changed_at' | 'advice'>

/** The orders that take the place of a record's verdict on every screen, the most urgent first. */
const overridingOrders = ['release', 'call_owner', 'compare_again', 'check_validity', 'other_lead', 'hand_over'] as const

/** What a record means for the officer, the most urgent first. `awaits` asks for this officer's confirmation. */
export const stages = [...overridingOrders, 'confirmed', 'awaits', 'not_same_person', 'inconclusive', 'closed', 'possible'] as const
export type Stage = (typeof stages)[number]

/** Returns the node's order if it takes the place of the verdict. */
export const findOverride = (record?: Standing | null) => overridingOrders.find((order) => order === record?.instruction?.order)

/** Gives a record's stage. */
export function readStage(record: Standing): Stage {
  const order = findOverride(record)
  if (order) return order
  const state = record.instruction?.state
  if (state === 'closed' || state === 'handed_over') return 'closed'
  return record.status === 'possible' && record.receipt ? 'awaits' : record.status
}

/** Reports whether a verdict lets the traveller go on. */
export const isDismissal = (stage: string) => stage === 'not_same_person' || stage === 'inconclusive'
