import { answer, api, groupRepeats, refuseFields, type Schemas, t } from '../office/kit'
import { type Page, Place, type Query } from '../office/table/place.svelte'
import { horizonDays } from './review/horizon'

type Filters = Pick<Schemas['EntrySearch'], 'status' | 'category' | 'review_within' | 'ending_within' | 'indistinct' | 'displaced'>

const unfiltered = { status: '', category: '', origin: '', due: '', reason: t('entries.reason') }

/** A row of the list: a person's warrants that pass the filters. lead is the one that opens, which is in force if any is. */
export type Person = { id: string; lead: Schemas['EntrySummary']; warrants: Schemas['EntrySummary'][] }

export const place = new Place<Person, typeof unfiltered>(unfiltered)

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

export const listSelected = (): Schemas['EntrySummary'][] => place.selected.flatMap((person) => person.warrants)

/** Lists or searches the entries. A search is for a person, so it needs a reason. */
async function loadEntries({ words, sort, offset, limit, consistency }: Query): Promise<Schemas['EntryList']> {
  const asked = { ...readFilters(), ...(sort && { sort }), offset, limit, origin: place.filters.origin || undefined, per_person: true }
  if (!words) return answer(api.GET('/v1/entries', { params: { query: { ...asked, consistency } } }))
  const reason = place.filters.reason.trim()
  if (!reason) throw refuseFields([{ pointer: '/reason', code: 'required', detail: '' }])
  const body = { ...asked, words, purpose: 'investigation' as const, reason }
  return answer(api.POST('/v1/entries/search', { params: { query: { consistency } }, body }))
}

export async function loadPersons(query: Query): Promise<Page<Person>> {
  const { items, total, incomplete } = await loadEntries(query)
  const persons = groupRepeats(items, (e) => e.person_id ?? e.id).map(([id, warrants]) => {
    const lead = ['active', 'draft', 'suspended'].flatMap((status) => warrants.filter((e) => e.status === status))[0] ?? warrants[0]!
    return { id, lead, warrants }
  })
  return { items: persons, total, incomplete }
}
