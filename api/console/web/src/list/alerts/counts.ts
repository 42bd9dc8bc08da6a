import type { Schemas } from '../../lib/api'

export type Counts = Schemas['AlertCounts']

/** The conditions under which an entry alerts, from the best to the worst. */
export const conditions = ['always', 'after_question', 'with_document', 'never'] as const
export const lists = ['own', 'public_lists', 'partners'] as const

/** Whether the person could pass with a new passport and no question. */
export const missesNewPassport = (when?: Schemas['AlertCondition']) => when === 'with_document' || when === 'never'

/** The least number of own entries that were not written between two counts and now alert under a worse condition. */
export function countWorse(before: Counts, after: Counts): number {
  let [excess, worse] = [0, 0]
  for (const when of ['never', 'with_document', 'after_question'] as const) {
    excess += (after.unchanged?.[when] ?? 0) - before.own[when]
    worse = Math.max(worse, excess)
  }
  return worse
}

export const differ = (before: Counts, after: Counts) =>
  before.displaced !== after.displaced || lists.some((list) => conditions.some((when) => before[list][when] !== after[list][when]))

/** Whether an entry alerts nobody until somebody makes it active. */
export const awaitsActivation = ({ status }: { status: Schemas['EntryStatus'] }) => status === 'draft' || status === 'suspended'
