import { Ban, Check, CircleQuestionMark, Eye, type IconNode, Lock, LockOpen, Scale, TriangleAlert, UserRound } from 'lucide'
import { advice, age, answer, api, country, moment, type Schemas, session, t } from '../office/kit'
import type { Tone } from '../ui/tone'

/** How long an ending waits to learn who is held, in milliseconds. */
const timeout = 10_000
/** The version of a feed's bodies that a partner must read to be served. */
export const servedVersion = 8

/** Reads who waits or is held on one entry, or on all entries of the caller's service. */
export const readStops = (entry_id?: string) =>
  answer(api.GET('/v1/stops', { params: { query: { entry_id } }, signal: AbortSignal.timeout(timeout) }))

/** Lists who is held as an entry's person on his other warrants alone. */
export async function listHeldOnOthers(entry: string): Promise<Schemas['CaseStop'][]> {
  if (!session.may('cases.read')) return []
  const { stops } = await answer(api.GET('/v1/entries/{entry}/case', { params: { path: { entry } }, signal: AbortSignal.timeout(timeout) }))
  return stops.filter((stop) => stop.outcome === 'held' && !stop.entry_ids.includes(entry))
}

/** Lists the partners that may have an entry and are too old to be told of its ending. */
export async function listPartnersToCall(entry: string): Promise<string[]> {
  const params = { path: { entry }, query: { consistency: 'local' as const } }
  const { items } = await answer(api.GET('/v1/entries/{entry}/holders', { params, signal: AbortSignal.timeout(timeout) }))
  return items.filter((holder) => holder.state !== 'deleted' && (holder.body_version ?? 0) < servedVersion).map((holder) => holder.partner)
}

/** Says where and when a traveller was stopped or cleared. */
export function describePlace(stop: Pick<Schemas['Stop'], 'partner' | 'post' | 'ticket' | 'at' | 'since' | 'specimen'>): string {
  const { partner, post, ticket, specimen } = stop
  const at = stop.since ?? stop.at
  const parts = [partner && country(partner), post, moment(at), ticket && t('stops.ticket', { ticket }), specimen && t('card.specimen')]
  return parts.filter(Boolean).join(', ')
}

/** Says what is known of an open stop's traveller. */
export function nameWhereabouts({ held, outcome, title }: Schemas['Stop']): string {
  return held || outcome === 'waiting' || !title ? t(held ? 'stops.held' : 'stops.waiting') : advice(title)
}

/** Says that a post waits for the owner's word, and how long its traveller has waited. */
export const describeCall = ({ since, at }: Pick<Schemas['Stop'], 'since' | 'at'>) =>
  t('stops.calls', { age: age(session.nodeNow - Date.parse(since ?? at)) })

/** The icon and the colour of what became of a traveller. */
export const looks: Record<Schemas['StopOutcome'], readonly [IconNode, Tone]> = {
  waiting: [UserRound, 'calm'], seen: [Eye, 'warn'], turned_back: [Ban, 'warn'], held: [Lock, 'danger'], handed_over: [Scale, 'calm'],
  released: [LockOpen, 'warn'], escaped: [TriangleAlert, 'danger'], ruled_out: [Check, 'good'],
  not_identified: [CircleQuestionMark, 'plain'], did_not_come: [CircleQuestionMark, 'plain'],
  freed: [LockOpen, 'warn'], handed_over_before: [CircleQuestionMark, 'plain'], object_seen: [Eye, 'warn'],
}

/** Gives a stop of a case as describePlace takes it. */
export const locateStop = (stop: Schemas['CaseStop']) =>
  ({ ...stop, partner: stop.country === session.me?.country ? undefined : stop.country })

/** Names the post of a stop, and its country if that is another. */
export function namePlace(stop: Schemas['CaseStop']): string {
  const { partner, post } = locateStop(stop)
  return [partner && country(partner), post].filter(Boolean).join(', ') || t('status.nopost')
}
