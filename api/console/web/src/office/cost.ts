import { answer, api, Refused, type Schemas } from '../lib/api'
import { describePlace, nameWhereabouts } from '../person/stops'
import { t } from './words'

/** How long a change waits for its preview, in milliseconds. */
const timeout = 30_000
const kinds = [
  'unlisted', 'unshared', 'narrowed', 'silenced', 'faceless', 'erased', 'machine', 'reported', 'discarded', 'invitations', 'halted', 'keys',
  'listed', 'other_action', 'corrected', 'alerting', 'uncleared', 'no_bureau', 'unasked', 'no_partner', 'program',
  'less_safe', 'no_passkeys', 'capped',
] as const

/** Reads what a change would cost. A change that the node refuses costs nothing. */
export async function readCost(body: Schemas['PlannedChange']): Promise<Schemas['Cost']> {
  try {
    return await answer(api.POST('/v1/previews', { body, signal: AbortSignal.timeout(timeout) }))
  } catch (e) {
    const isRefused = e instanceof Refused && e.problem.status >= 400 && e.problem.status < 500 && e.problem.status !== 429
    return { incomplete: !isRefused }
  }
}

function describeEffect({ kind, count, recipient = '' }: Schemas['CostEffect']): string {
  const known = kinds.find((one) => one === kind)
  return known ? t(`cost.${known}`, { n: count, recipient }) : `${kind}: ${count}`
}

/** Puts a cost into sentences. */
export function describeCost({ effects = [], stops = [], hidden_stops, incomplete, irreversible }: Schemas['Cost']): string[] {
  const lines = effects.map(describeEffect)
  for (const stop of stops) {
    lines.push([nameWhereabouts(stop), describePlace(stop), stop.entry_name ?? stop.entry_id].join(' · '))
  }
  if (hidden_stops) lines.push(t('stops.hidden', { n: hidden_stops }))
  if (incomplete) lines.push(t('cost.incomplete'))
  if (irreversible) lines.push(t('cost.irreversible'))
  return lines
}

/** Reports whether to make a change. It asks only if the change has a cost. */
export async function confirmCost(change: Schemas['PlannedChange']): Promise<boolean> {
  const lines = describeCost(await readCost(change))
  return !lines.length || confirm([...lines, t('cost.ask')].join('\n'))
}
