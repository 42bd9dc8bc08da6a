import { makeSearchHeader } from '../../office/table/place.svelte'
import { findStopId, listLeading } from '../../referral/standing'
import { findPresented } from '../../stop/presented.svelte'
import { answer, api, country, type Schemas, session, to } from '../kit'
import { t } from './words'

/** One thing that the search box has found, or with prepare a search on another screen, which is run before its address is opened. */
export type Found = { label: string; address: string; prepare?: () => Promise<void> }

/** The most stops or documents that are listed for some words. */
const limit = 8
const local = { params: { query: { consistency: 'local' as const } } }

const fold = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/** Reports whether a name has all of the words, whatever their order, case and accents. */
const hasWords = (name: string, words: string) => fold(words).split(/\s+/).every((word) => fold(name).includes(word))

const hasDigit = (words: string) => /\d/.test(words)

/** Returns a ticket in its usual form, or undefined for any other text. */
export const readTicket = (words: string) => /^(?:№|n°)?\s*(\d{3})[\s-]?(\d{3})$/i.exec(words)?.slice(1).join('-')

async function findTicket(ticket: string): Promise<Found[]> {
  const { items } = await answer(api.GET('/v1/adjudications', { params: { query: { ticket } } }))
  return listLeading(items).map(describeStop)
}

function describeStop(record: Schemas['Adjudication']): Found {
  const label = [t('find.stop', { ticket: record.stop?.ticket ?? '' }), findPresented(findStopId(record)).name, record.post]
  return { label: label.filter(Boolean).join(' · '), address: to('second', record.id) }
}

/** Finds the travellers in the queue by their own names, by the listed ones, or by their posts. It asks the node nothing. */
async function findInQueue(words: string): Promise<Found[]> {
  const { queue } = await import('../../stop/queue.svelte')
  const isMeant = (record: Schemas['Adjudication']) =>
    [findPresented(findStopId(record)).name, record.entry_name, record.post].some((name) => hasWords(name ?? '', words))
  return queue.cards.filter((record) => record.stop?.at_post && isMeant(record)).map(describeStop)
}

/** Finds the stops of the last 30 days by their post, for a reader who does not follow the queue. */
async function findAtPost(words: string): Promise<Found[]> {
  const params = { query: { sort: '-searched_at', changed_within: 30, limit }, header: makeSearchHeader(words) }
  return (await answer(api.GET('/v1/adjudications', { params }))).items.map(describeStop)
}

/** Finds the stops on a keeper's own entries, by ticket or by post. He may not open a stop, so each leads to its entry. */
async function findOwnStops(words: string): Promise<Found[]> {
  const ticket = readTicket(words)
  const { items, list_again = [], ended = [] } = await answer(api.GET('/v1/stops', { params: { query: { ticket } } }))
  const stops = [...items, ...list_again, ...ended].filter((stop) => !stop.erased && (ticket || hasWords(stop.post ?? '', words)))
  // A stop has a row for each warrant, and one of them leads to the person.
  const once = new Map(stops.map((stop) => [`${stop.ticket} ${stop.person_id ?? stop.entry_id}`, stop]))
  return [...once.values()].slice(0, limit).map((stop) => ({
    label: [t('find.stop', { ticket: stop.ticket ?? '' }), stop.entry_name, stop.post].filter(Boolean).join(' · '),
    address: to(stop.on_document ? 'documents' : 'entries', stop.entry_id),
  }))
}

async function findStops(words: string): Promise<Found[]> {
  const ticket = readTicket(words)
  if (!session.may('verdicts.read')) return session.may('entries.write') && (ticket || !hasDigit(words)) ? findOwnStops(words) : []
  if (ticket) return findTicket(ticket)
  return session.may('verdicts.decide') ? findInQueue(words) : findAtPost(words)
}

/** Lists the edge posts that have a page for whoever is signed in. */
async function listPosts(): Promise<{ name: string }[]> {
  if (session.may('cluster.manage')) return (await answer(api.GET('/v1/edge-posts', local))).items.filter((post) => !post.removed_at)
  if (session.may('statistics.exact')) return (await answer(api.GET('/v1/today'))).missing.filter((gap) => gap.reason === 'edge_post')
  if (session.may('entries.write')) return (await answer(api.GET('/v1/posts-to-call', local))).items.filter((post) => !post.partner)
  return []
}

async function findPosts(words: string): Promise<Found[]> {
  const posts = readTicket(words) ? [] : (await listPosts()).filter((post) => hasWords(post.name, words))
  return posts.map(({ name }) => ({ label: t('find.post', { name }), address: to('nodes', `post/${name}`) }))
}

/** Finds reported documents by number or reference. */
async function findDocuments(words: string): Promise<Found[]> {
  if (!session.may('documents.read') || !hasDigit(words)) return []
  const params = { query: { sort: 'number', limit, consistency: 'local' as const }, header: makeSearchHeader(words) }
  const { items } = await answer(api.GET('/v1/documents', { params }))
  return items.map(({ id, number, number_to, issuer }) => ({
    label: t('find.document', { number: [number, number_to].filter(Boolean).join('–'), issuer: country(issuer) }),
    address: to('documents', id),
  }))
}

/** Offers the searches that are audited with a reason, and so are made on screens of their own: in the list, or else in the log. */
function offerSearches(words: string): Found[] {
  if (session.may('entries.read')) {
    const prepare = async () => (await import('../../list/list')).place.search(words)
    return [{ label: t('find.entries', { words }), address: to('entries'), prepare }]
  }
  const offerLog = (field: 'entry' | 'post'): Found => ({
    label: t(`find.log.${field}`, { words }),
    address: to('log'),
    async prepare() {
      const { clearInquiry, form } = await import('../../audit/log/inquiry.svelte')
      clearInquiry()
      form[field] = words
    },
  })
  return session.may('audit.read') ? [offerLog('entry'), offerLog('post')] : []
}

/** What a search has found. problem is the failure of a part of it, which may therefore have missed something. */
export type Findings = { all: Found[]; problem?: unknown }

/** Finds what whoever is signed in may see under some words: a traveller, a post, a reported document, or an entry. */
export async function find(words: string): Promise<Findings> {
  const parts = await Promise.allSettled([findStops(words), findPosts(words), findDocuments(words)])
  const [stops = [], ...others] = parts.map((part) => (part.status === 'fulfilled' ? part.value : []))
  const isTicketFound = readTicket(words) && stops.length > 0
  const problem: unknown = parts.find((part) => part.status === 'rejected')?.reason
  return { all: [...stops, ...others.flat(), ...(isTicketFound ? [] : offerSearches(words))], problem }
}
