import { findStopId, listLeading } from '../../referral/standing'
import { findPresented } from '../../stop/presented.svelte'
import { answer, api, type Schemas, session, to } from '../kit'
import { t } from './words'

/** One thing that the search box has found. prepare is run before its address is opened. */
export type Found = { label: string; address: string; prepare?: () => Promise<void> }

const fold = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/** Reports whether a name has all of the words, whatever their order, case and accents. */
const hasWords = (name: string, words: string) => fold(words).split(/\s+/).every((word) => fold(name).includes(word))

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

async function findPosts(words: string): Promise<Found[]> {
  const { items } = await answer(api.GET('/v1/edge-posts'))
  const posts = items.filter((post) => !post.removed_at && hasWords(post.name, words))
  return posts.map(({ name }) => ({ label: t('find.post', { name }), address: to('nodes', `post/${name}`) }))
}

/** A search of the list is audited with a reason, so it is made on the list's own screen. */
function offerEntries(words: string): Found {
  async function prepare() {
    const { place } = await import('../../lists/list')
    place.reset()
    place.typed = place.words = words
  }
  return { label: t('find.entries', { words }), address: to('entries'), prepare }
}

/** Finds what whoever is signed in may see under some words: a ticket, a traveller, a post, or a name or case on the list. */
export async function find(words: string): Promise<Found[]> {
  const ticket = readTicket(words)
  const found = await Promise.all([
    session.may('verdicts.read') ? (ticket ? findTicket(ticket) : findInQueue(words)) : [],
    session.may('cluster.manage') && !ticket ? findPosts(words) : [],
  ])
  const isTicketFound = ticket && found[0].length > 0
  return [...found.flat(), ...(session.may('entries.read') && !isTicketFound ? [offerEntries(words)] : [])]
}
