import type { Schemas } from '../lib/api'

/** How a record stands, from the list of referrals or from the answer to a verdict. */
export type Standing = Omit<Schemas['Referral'], 'searched_at' | 'changed_at' | 'advice'>

/** The orders that take the place of a record's verdict on every screen, the most urgent first. */
const overridingOrders = ['release', 'call_owner', 'confirm', 'compare_again', 'check_validity', 'other_lead', 'hand_over'] as const

/** What a record means for the officer, the most urgent first. `awaits` asks for this officer's confirmation. */
export const stages = [
  ...overridingOrders, 'confirmed', 'awaits', 'disputed', 'not_same_person', 'inconclusive', 'closed', 'possible',
] as const
export type Stage = (typeof stages)[number]

/** Reports whether a sighting needs a second confirmation, because its entry has come to ask for more. */
export const isRaised = (record?: Standing | null) => record?.instruction?.order === 'confirm' && record.instruction.state === 'hit'

/** Returns the node's order if it takes the place of the verdict. The order to confirm does so only on a raised alert. */
export const findOverride = (record?: Standing | null) =>
  overridingOrders.find((order) => order === record?.instruction?.order && (order !== 'confirm' || isRaised(record)))

/** Reports whether the officer is asked to compare. Once a confirmation is disputed, only the second line's word counts. */
export const isRequest = (record: Standing) => Boolean(record.receipt) && !record.instruction?.has_dissent

/** Gives a record's stage. */
export function readStage(record: Standing): Stage {
  const order = findOverride(record)
  if (order) return order
  const state = record.instruction?.state
  if (state === 'closed' || state === 'handed_over') return 'closed'
  if (record.instruction?.has_dissent) return 'disputed'
  return record.status === 'possible' && record.receipt ? 'awaits' : record.status
}

/** Reports whether a verdict lets the traveller go on. */
export const isDismissal = (stage: string) => stage === 'not_same_person' || stage === 'inconclusive'

/** Returns what the records of one traveller have in common. A record without a stop stands alone. */
export const findStopId = (record: Standing) => record.stop?.id ?? record.id

/** Lists those of some records that are about the same traveller as the given one. */
export const listSameStop = <T extends Standing>(record: Standing, records: T[] = []) =>
  records.filter((other) => findStopId(other) === findStopId(record))

/** Returns the record from which the node takes the traveller's order, or the given one if that is not among the records. */
export function findLeading<T extends Standing>(record: T, records: T[] = []): T {
  const id = record.stop?.record_id
  return (id !== record.id && records.find((other) => other.id === id)) || record
}

/** Keeps one record for each traveller, the one that gives his order. */
export const listLeading = <T extends Standing>(records: T[] = []) =>
  [...new Map(records.map((record) => [findStopId(record), findLeading(record, records)])).values()]

/** Returns what whoever confirms a record is asked. */
export const findQuestion = (record: Standing, evidence?: Schemas['PersonEvidence'][]): Schemas['Advice'] | undefined =>
  evidence?.find((person) => person.entry_ids.includes(record.entry_id))?.question
