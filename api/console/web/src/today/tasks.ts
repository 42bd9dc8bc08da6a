// What the owner of entries must know of what posts did with them. A listed person has one row, about what is most urgent.
import { session } from '../account/session.svelte'
import type { Schemas } from '../lib/api'
import { advice, country, moment } from '../lib/words.svelte'
import { t } from '../office/words'
import { describeCall, describePlace } from '../person/stops'
import { nameMeasure } from '../referral/instruction'
import { to } from '../shell/route.svelte'
import type { Item } from './item'

type Stop = Schemas['Stop']
type StopList = Schemas['StopList']
/** A row, with the stop that it is about. */
type Task = Item & { stop: Stop }

const findPerson = (stop: Stop) => stop.person_id ?? stop.entry_id
const explainRelisting = ({ escaped, free }: Stop) => t(`today.arrests.${escaped ? 'escaped' : free ? 'free' : 'wrong'}`)

function nameEntry(stop: Stop): string {
  if (stop.erased) return t('today.arrests.erased', { id: stop.entry_id })
  return stop.on_document ? t('referred.unknown') : (stop.entry_name ?? '–')
}

const linkEntry = (stop: Stop) => (stop.erased ? undefined : to(stop.on_document ? 'documents' : 'entries', stop.entry_id))
/** Links to a stop's own record, or to its entry if the record is abroad or the reader may not open it. */
const linkStop = (stop: Stop) => (session.may('verdicts.read') && !stop.partner ? to('second', stop.id) : linkEntry(stop))

/** Says where and when each traveller was stopped, and what speaks for him. A stop on several warrants is named once. */
function describeStops(stops: Stop[]): string {
  const travellers = new Map<string, Stop[]>()
  for (const stop of stops) {
    const key = stop.ticket ? [stop.partner, stop.post, stop.ticket].join() : stop.id
    travellers.set(key, [...(travellers.get(key) ?? []), stop])
  }
  return [...travellers.values()].map((same) => {
    const inFavour = [...new Set(same.flatMap((stop) => stop.in_favour ?? []).map(advice))].join(', ')
    return describePlace(same[0]!) + (inFavour && ` (${inFavour})`)
  }).join(' · ')
}

/** Keeps the first row of each person. */
const keepFirst = (rows: Task[]) => rows.filter((row, i) => rows.findIndex(({ stop }) => findPerson(stop) === findPerson(row.stop)) === i)

/** Makes a row for each of some stops. Its note names all those that are about the same person. */
function makeRows(stops: Stop[], word: (stop: Stop) => Item): Task[] {
  return stops.map((stop) => {
    const item = word(stop)
    const places = describeStops(stops.filter((other) => findPerson(other) === findPerson(stop)))
    return { href: linkEntry(stop), ...item, note: [item.note, places].filter(Boolean).join(' '), stop }
  })
}

/** Lists the owner's tasks, the most urgent first. */
function listTasks({ items, list_again = [], ended = [] }: StopList): Task[] {
  const name = (stop: Stop) => ({ name: nameEntry(stop) })
  return keepFirst([
    ...makeRows(items.filter((stop) => stop.held_twice), (stop) => ({ level: 'bad', text: t('today.twice.task', name(stop)) })),
    ...makeRows(items.filter((stop) => stop.calls_owner), (stop) => ({ level: 'bad', text: `${nameEntry(stop)} · ${describeCall(stop)}` })),
    ...makeRows(ended.filter((stop) => stop.task), (stop) => ({ level: 'bad', text: t('today.arrests.escape', name(stop)) })),
    ...makeRows(list_again, (stop) => ({ level: 'bad', text: t('today.arrests.relist', name(stop)), note: explainRelisting(stop) })),
    ...makeRows(items.filter((stop) => stop.task), (stop) => ({
      level: 'warn', text: t('today.arrests.task', name(stop)), href: to('entries', `due/${stop.entry_id}`),
    })),
  ])
}

/** Lists the persons as whom two travellers are held. */
export const listHeldTwice = (list?: StopList): Item[] => (list ? listTasks(list).filter(({ stop }) => stop.held_twice) : [])

/** Lists the other tasks: the posts that wait for an answer, the escapes, the persons to list again, and the arrests. */
export function listArrests(list: StopList): Item[] {
  const all = listTasks(list)
  const others = all.filter(({ stop }) => !stop.held_twice)
  return others.length ? others : [{ level: 'good', text: t(all.length ? 'today.arrests.others' : 'today.arrests.none') }]
}

function describeEnding({ outcome, measure, escaped, partner, post, at }: Stop): string {
  if (measure && outcome !== 'seen') return nameMeasure(measure, escaped)
  const place = [post, partner && country(partner)].filter(Boolean).join(', ')
  return t('today.seen', { at: moment(at), place: place || t('status.nopost') })
}

/** Lists how the last stop of each person has ended, unless he has a task. */
export function listEnded(list?: StopList): Item[] {
  if (!list?.ended) return []
  const withTask = new Set(listTasks(list).map(({ stop }) => findPerson(stop)))
  return keepFirst(list.ended.filter((stop) => !withTask.has(findPerson(stop))).map((stop) => ({
    level: stop.escaped ? 'warn' : 'good', text: `${nameEntry(stop)} · ${describeEnding(stop)}`, note: describeStops([stop]),
    href: linkStop(stop), stop,
  })))
}

/** Lists the clearances on this country's entries, the newest first. */
export function listClearances({ items }: Schemas['ClearanceList']): Item[] {
  if (!items.length) return [{ level: 'good', text: t('today.cleared.none') }]
  return items.map((one) => ({
    level: 'warn', text: t('today.cleared.of', { name: one.entry_name ?? '–' }), note: describePlace(one),
    href: to('entries', one.entry_id),
  }))
}
