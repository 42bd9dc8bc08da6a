import type { Schemas } from './api'

/** How a record stands, from the list of referrals or from the answer to a verdict. */
export type Standing = Omit<Schemas['Referral'], 'searched_at' | 'changed_at'>

/** What a record means for the officer, the most urgent first. `awaits` asks for this officer's confirmation. */
export const stages = ['release', 'confirmed', 'awaits', 'not_same_person', 'inconclusive', 'possible'] as const
export type Stage = (typeof stages)[number]

/** Gives a record's stage. The end of its entry outranks a hit. */
export function readStage(record: Standing): Stage {
  if (record.entry_now?.ended && record.status !== 'not_same_person') return 'release'
  return record.status === 'possible' && record.receipt ? 'awaits' : record.status
}

/** Reports whether a verdict lets the traveller go on. */
export const isDismissal = (stage: string) => stage === 'not_same_person' || stage === 'inconclusive'
