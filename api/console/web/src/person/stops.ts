import { Ban, Check, CircleQuestionMark, Eye, type IconNode, Lock, LockOpen, Scale, TriangleAlert, UserRound } from 'lucide'
import { age, answer, api, country, moment, type Schemas, session, t } from '../office/kit'
import type { Tone } from '../ui/tone'

/** How long an ending waits to learn who is held, in milliseconds. */
const timeout = 10_000
/** The version of a feed's bodies that a partner must read to be served. */
export const servedVersion = 8

/** Reads who waits or is held on one entry, or on all entries of the caller's service. */
export const readStops = (entry_id?: string) =>
  answer(api.GET('/v1/stops', { params: { query: { entry_id } }, signal: AbortSignal.timeout(timeout) }))

/** Lists the partners that may have an entry and are too old to be told of its ending. */
export async function listPartnersToCall(entry: string): Promise<string[]> {
  const params = { path: { entry }, query: { consistency: 'local' as const } }
  const { items } = await answer(api.GET('/v1/entries/{entry}/holders', { params, signal: AbortSignal.timeout(timeout) }))
  return items.filter((holder) => holder.state !== 'deleted' && (holder.body_version ?? 0) < servedVersion).map((holder) => holder.partner)
}

/** Says where and when a traveller was stopped or cleared. */
export function describePlace(stop: Pick<Schemas['Stop'], 'partner' | 'post' | 'ticket' | 'at' | 'specimen'>): string {
  const { partner, post, ticket, at, specimen } = stop
  const parts = [partner && country(partner), post, moment(at), ticket && t('stops.ticket', { ticket }), specimen && t('card.specimen')]
  return parts.filter(Boolean).join(', ')
}

/** Says that a post waits for the owner's word, and how long its traveller has waited. */
export const describeCall = ({ since, at }: Pick<Schemas['Stop'], 'since' | 'at'>) =>
  t('stops.calls', { age: age(session.nodeNow - Date.parse(since ?? at)) })

/** The icon and the colour of what became of a traveller. */
export const looks: Record<Schemas['StopOutcome'], readonly [IconNode, Tone]> = {
  waiting: [UserRound, 'calm'], seen: [Eye, 'warn'], turned_back: [Ban, 'warn'], held: [Lock, 'danger'], handed_over: [Scale, 'calm'],
  released: [LockOpen, 'warn'], escaped: [TriangleAlert, 'danger'], ruled_out: [Check, 'good'],
  not_identified: [CircleQuestionMark, 'plain'], did_not_come: [CircleQuestionMark, 'plain'],
}

/** Gives a stop of a case as describePlace takes it. */
export const locateStop = (stop: Schemas['CaseStop']) =>
  ({ ...stop, at: stop.since, partner: stop.country === session.me?.country ? undefined : stop.country })

/** Names the post of a stop, and its country if that is another. */
export function namePlace(stop: Schemas['CaseStop']): string {
  const { partner, post } = locateStop(stop)
  return [partner && country(partner), post].filter(Boolean).join(', ') || t('status.nopost')
}
