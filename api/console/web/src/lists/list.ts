import { answer, api, type Schemas } from '../lib/api'
import { refuseFields } from '../office/faults'
import { Place, type Query } from '../office/table/place.svelte'
import { t } from '../office/words'
import { horizonDays } from './review/horizon'

type Filters = Pick<Schemas['EntrySearch'], 'status' | 'category' | 'review_within' | 'ending_within' | 'indistinct' | 'displaced'>

const unfiltered = { status: '', category: '', due: '', reason: t('entries.reason') }
export const place = new Place<Schemas['EntrySummary'], typeof unfiltered>(unfiltered)

/** The entries that their owner has to look at. */
const dueFilters: Record<string, Filters> = {
  review: { review_within: horizonDays },
  ending: { ending_within: horizonDays },
  later: { ending_within: 122 },
  indistinct: { indistinct: true },
  displaced: { displaced: true },
}

export function readFilters(): Filters {
  const { status, category, due } = place.filters
  return {
    ...(status && { status: status as Schemas['EntryStatus'] }),
    ...(category && { category: category as Schemas['Category'] }),
    ...dueFilters[due],
  }
}

export const listSelectedIds = (): string[] => place.selected.map(({ id }) => id)

/** Lists or searches the entries. A search is for a person, so it needs a reason. */
export async function loadEntries({ words, sort, offset, limit, consistency }: Query): Promise<Schemas['EntryList']> {
  const asked = { ...readFilters(), ...(sort && { sort }), offset, limit }
  if (!words) return answer(api.GET('/v1/entries', { params: { query: { ...asked, consistency } } }))
  const reason = place.filters.reason.trim()
  if (!reason) throw refuseFields([{ pointer: '/reason', code: 'required', detail: '' }])
  const body = { ...asked, words, purpose: 'investigation' as const, reason }
  return answer(api.POST('/v1/entries/search', { params: { query: { consistency } }, body }))
}
