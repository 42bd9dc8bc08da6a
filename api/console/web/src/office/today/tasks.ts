// What the owner of entries must know of what posts did with them.
import type { Schemas } from '../../api'
import { nameMeasure } from '../../instruction'
import { to } from '../../route.svelte'
import { describeCall, describePlace } from '../lifecycle/stops'
import type { Item } from './item'
import { t } from './words'

const nameEntry = (stop: Schemas['Stop']) => (stop.erased ? t('today.arrests.erased', { id: stop.entry_id }) : stop.entry_name ?? '–')
const linkEntry = (stop: Schemas['Stop']) => (stop.erased ? {} : { href: to('entries', stop.entry_id) })
const explainRelisting = ({ escaped, free }: Schemas['Stop']) => t(`today.arrests.${escaped ? 'escaped' : free ? 'free' : 'wrong'}`)

/** Lists the owner's tasks: the posts that wait for an answer, the persons to list again, and the arrests. */
export function listArrests({ items, list_again = [], ended = [] }: Schemas['StopList']): Item[] {
  const calls = items.filter((stop) => stop.calls_owner).map((stop): Item => ({
    level: 'bad', text: `${nameEntry(stop)} · ${describeCall(stop)}`, note: describePlace(stop), ...linkEntry(stop),
  }))
  const relistings = list_again.map((stop): Item => ({
    level: 'bad', text: t('today.arrests.relist', { name: nameEntry(stop) }), note: `${explainRelisting(stop)} ${describePlace(stop)}`,
    ...linkEntry(stop),
  }))
  const arrests = items.filter((stop) => stop.task).map((stop): Item => ({
    level: 'warn', text: t('today.arrests.task', { name: stop.entry_name ?? '–' }), note: describePlace(stop),
    href: to('entries', `due/${stop.entry_id}`),
  }))
  const escapes = ended.filter((stop) => stop.task).map((stop): Item => ({
    level: 'bad', text: t('today.arrests.escape', { name: nameEntry(stop) }), note: describePlace(stop), ...linkEntry(stop),
  }))
  const tasks = [...calls, ...escapes, ...relistings, ...arrests]
  return tasks.length ? tasks : [{ level: 'good', text: t('today.arrests.none') }]
}

/** Lists how the recent stops on the service's entries have ended. */
export const listEnded = (list?: Schemas['StopList']): Item[] => (list?.ended ?? []).map((stop) => ({
  level: stop.escaped ? 'warn' : 'good', text: `${nameEntry(stop)} · ${nameMeasure(stop.measure!, stop.escaped)}`,
  note: describePlace(stop), ...linkEntry(stop),
}))

/** Lists the clearances on this country's entries, the newest first. */
export function listClearances({ items }: Schemas['ClearanceList']): Item[] {
  if (!items.length) return [{ level: 'good', text: t('today.cleared.none') }]
  return items.map((one) => ({
    level: 'warn', text: t('today.cleared.of', { name: one.entry_name ?? '–' }), note: describePlace(one),
    href: to('entries', one.entry_id),
  }))
}
