// What the owner of entries must know of what posts did with them.
import type { Schemas } from '../../api'
import { to } from '../../route.svelte'
import { session } from '../../session.svelte'
import { describePlace } from '../lifecycle/stops'
import type { Item } from './item'
import { t } from './words'

export function listArrests({ items }: Schemas['StopList']): Item[] {
  const tasks = items.filter((stop) => stop.task).map((stop): Item => ({
    level: 'warn', text: t('today.arrests.task', { name: stop.entry_name ?? '–' }), note: describePlace(stop),
    href: to('entries', `due/${stop.entry_id}`),
  }))
  return tasks.length ? tasks : [{ level: 'good', text: t('today.arrests.none') }]
}

/** Lists the clearances on this country's entries, the newest first. */
export function listClearances({ items }: Schemas['ClearanceList']): Item[] {
  const own = items.filter((one) => one.entry_id.startsWith(`${session.me?.country}-`))
  if (!own.length) return [{ level: 'good', text: t('today.cleared.none') }]
  return own.sort((a, b) => Date.parse(b.at) - Date.parse(a.at)).map((one) => ({
    level: 'warn', text: t('today.cleared.of', { name: one.entry_name ?? '–' }), note: describePlace(one),
    href: to('entries', one.entry_id),
  }))
}
