import { answer, api, groupRepeats, refuseFields, type Schemas, session, t } from '../office/kit'
import { type Page, Place, type Query } from '../office/table/place.svelte'
import { horizonDays } from './review/horizon'

type Filters = Omit<Schemas['SetFilter'], 'case_reference' | 'source'>
type Entry = Schemas['EntrySummary']

const unfiltered = { status: '', category: '', case: '', batch: '', origin: '', due: '', reason: t('entries.reason') }

/**
 * A row of the list: a person's warrants that pass the filters. lead is the one that opens, which is in force if any is. own are those of
 * the reader's service.
 */
export type Person = { id: string; lead: Entry; warrants: Entry[]; own: Entry[] }

export const place = new Place<Person, typeof unfiltered>(unfiltered)

/** The entries that their owner has to look at. */
const dueFilters: Record<string, Filters> = {
  review: { review_within: horizonDays },
  ending: { ending_within: horizonDays },
  later: { ending_within: 122 },
  indistinct: { indistinct: true },
  displaced: { displaced: true },
}

function readFilters({ status, category, case: reference, batch, due }: typeof unfiltered): Filters {
  return {
    ...(status && { status: status as Schemas['EntryStatus'] }),
    ...(category && { category: category as Schemas['Category'] }),
    ...(reference.trim() && { case: reference.trim() }),
    ...(batch && { batch }),
    ...dueFilters[due],
  }
}

export const hasEnded = (e: Entry): boolean => e.status === 'withdrawn' || e.status === 'expired'

/** What every act is for: some persons, or else all of the service's entries that pass the filter. */
export type Selection = { filter: Filters; persons?: Person[] }

/**
 * Returns the ticked persons, or else what is on the screen. It returns nothing for a partner's entries, and for a search that has found
 * more than one page, because no filter stands for its words.
 */
export function readSelection(): Selection | undefined {
  const { shown, selected } = place
  if (!shown) return undefined
  const filter = readFilters(shown.filters)
  if (selected.length) return { filter, persons: selected }
  if (!['', session.me?.country].includes(shown.filters.origin) || !shown.items.length) return undefined
  if (!shown.words) return { filter }
  return shown.items.length === shown.total && !shown.incomplete ? { filter, persons: shown.items } : undefined
}

/** Lists the own warrants of some persons: those in force, or the ended ones of persons who have none in force. */
export const listWarrants = (persons: Person[], areEnded: boolean): Entry[] =>
  persons.filter(({ lead }) => hasEnded(lead) === areEnded).flatMap(({ own }) => own.filter((e) => hasEnded(e) === areEnded))

/** Lists or searches the entries. A search is for a person, so it needs a reason. */
async function loadEntries({ words, sort, offset, limit, consistency }: Query): Promise<Schemas['EntryList']> {
  const origin = place.filters.origin || undefined
  const asked = { ...readFilters(place.filters), ...(sort && { sort }), offset, limit, origin, per_person: true }
  if (!words) return answer(api.GET('/v1/entries', { params: { query: { ...asked, consistency } } }))
  const reason = place.filters.reason.trim()
  if (!reason) throw refuseFields([{ pointer: '/reason', code: 'required', detail: '' }])
  const body = { ...asked, words, purpose: 'investigation' as const, reason }
  return answer(api.POST('/v1/entries/search', { params: { query: { consistency } }, body }))
}

export async function loadPersons(query: Query, isOwn: (e: Entry) => boolean): Promise<Page<Person>> {
  const { items, total, incomplete } = await loadEntries(query)
  const persons = groupRepeats(items, (e) => e.person_id ?? e.id).map(([id, warrants]) => {
    const lead = ['active', 'draft', 'suspended'].flatMap((status) => warrants.filter((e) => e.status === status))[0] ?? warrants[0]!
    return { id, lead, warrants, own: warrants.filter((e) => isOwn(e) && !e.listed_again) }
  })
  return { items: persons, total, incomplete }
}
