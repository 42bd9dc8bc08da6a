// What the owner of entries must know of what posts did with them. A listed person has one row, about what is most urgent.
import { Eye, Lock } from 'lucide'
import { advice, country, moment, type Schemas, session, t, to } from '../office/kit'
import { describeCall, describePlace } from '../person/stops'
import { nameMeasure } from '../referral/instruction'
import type { Task } from './task'

type Stop = Schemas['Stop']
type StopList = Schemas['StopList']
/** A row, with the stop that it is about and the tickets that it names. */
type PersonTask = Task & { stop: Stop; tickets: string[] }

/** For so many milliseconds, a sighting stands among the tasks. */
const freshFor = 2 * 86_400_000

const findPerson = (stop: Stop) => stop.person_id ?? stop.entry_id
const explainRelisting = ({ escaped, free }: Stop) => t(`today.arrests.${escaped ? 'escaped' : free ? 'free' : 'wrong'}`)

function nameEntry(stop: Stop): string {
  if (stop.erased) return t('today.arrests.erased', { id: stop.entry_id })
  return stop.on_document ? t('lead.title.document') : (stop.entry_name ?? '–')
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
    const doubts = same.flatMap((stop) => [...(stop.in_favour ?? []), ...(stop.warnings ?? []).map((one) => one.brief ?? one.text)])
    return describePlace(same[0]!) + (doubts.length ? ` (${[...new Set(doubts.map(advice))].join(', ')})` : '')
  }).join(' · ')
}

/** Keeps the first row of each person. */
const keepFirst = (rows: PersonTask[]) =>
  rows.filter((row, i) => rows.findIndex(({ stop }) => findPerson(stop) === findPerson(row.stop)) === i)

/** Makes a row for each of some stops. Its note names all those that are about the same person. */
function makeRows(stops: Stop[], word: (stop: Stop) => Task): PersonTask[] {
  return stops.map((stop) => {
    const task = word(stop)
    const same = stops.filter((other) => findPerson(other) === findPerson(stop))
    const note = [task.note, describeStops(same)].filter(Boolean).join(' ')
    return { href: linkEntry(stop), ...task, note, stop, tickets: same.flatMap((other) => other.ticket ?? []) }
  })
}

/** Lists the owner's tasks, the most urgent first. */
export function listPersonTasks({ items, list_again = [], ended = [] }: StopList = { items: [] }): PersonTask[] {
  const urge = (title: string, note?: string): Task => ({ tone: 'danger', title, note })
  const name = (stop: Stop) => ({ name: nameEntry(stop) })
  return keepFirst([
    ...makeRows(items.filter((stop) => stop.held_twice), (stop) => urge(t('today.twice.task', name(stop)))),
    ...makeRows(items.filter((stop) => stop.to_check), (stop) => urge(t('today.check.task', name(stop)), advice(stop.to_check!))),
    ...makeRows(items.filter((stop) => stop.calls_owner), (stop) => urge(`${nameEntry(stop)} · ${describeCall(stop)}`)),
    ...makeRows(ended.filter((stop) => stop.task), (stop) => urge(t('today.arrests.escape', name(stop)))),
    ...makeRows(list_again, (stop) => urge(t('today.arrests.relist', name(stop)), explainRelisting(stop))),
    ...makeRows(items.filter((stop) => stop.task), (stop) => ({ tone: 'warn', icon: Lock, title: t('today.arrests.task', name(stop)) })),
  ])
}

function describeEnding({ outcome, measure, escaped, partner, post, at, title }: Stop): string {
  if (title && (outcome === 'freed' || outcome === 'handed_over_before' || (!measure && outcome !== 'seen'))) return advice(title)
  if (measure && outcome !== 'seen') return nameMeasure(measure, escaped)
  const place = [post, partner && country(partner)].filter(Boolean).join(', ')
  return t('today.seen', { at: moment(at), place: place || t('status.nopost') })
}

/** Lists how the last stop of each person without a task has ended. */
export function listEnded(list?: StopList): PersonTask[] {
  const withTask = new Set(listPersonTasks(list).map(({ stop }) => findPerson(stop)))
  const ended = (list?.ended ?? []).filter((stop) => !withTask.has(findPerson(stop)))
  return keepFirst(ended.map((stop) => ({
    tone: stop.escaped ? 'warn' : 'calm', icon: Eye, title: `${nameEntry(stop)} · ${describeEnding(stop)}`, note: describeStops([stop]),
    href: linkStop(stop), stop, tickets: [],
  })))
}

/** Lists the wanted persons who were seen or have escaped lately. Their owner can follow that up, but not a stop that is over. */
export function listTrails(list?: StopList): Task[] {
  const isTrail = ({ outcome, escaped }: Stop) => outcome === 'seen' || outcome === 'object_seen' || escaped
  return listEnded(list).filter(({ stop }) => isTrail(stop) && session.nodeNow - Date.parse(stop.at) < freshFor)
}

export const listClearances = (list?: Schemas['ClearanceList']): Task[] => (list?.items ?? []).map((one) => ({
  tone: 'good', title: t('today.cleared.of', { name: one.entry_name ?? '–' }), note: describePlace(one), href: to('entries', one.entry_id),
}))
