import type { Schemas } from '../../api'
import { readFacts } from '../../facts'
import { to } from '../../route.svelte'
import { nameSubject } from '../../second/names'
import { compareUrgency, findGroup } from '../../second/triage'
import { t as second } from '../../second/words'
import { session } from '../../session.svelte'
import { findOverride } from '../../standing'
import { advice, age, moment } from '../../words.svelte'
import type { Item } from './item'
import { t } from './words'

type Adjudication = Schemas['Adjudication']

const mostShown = 3
const namePost = (record: Adjudication) => record.post || t('status.nopost')
const nameLead = (record: Adjudication) => t(record.unsettled ? 'today.namesake' : 'today.lead', { name: nameSubject(record) || '–' })

/** Keeps the first items and every urgent one, and links to the queue for the rest. */
function shortenList(items: Item[], none: string): Item[] {
  if (!items.length) return [{ level: 'good', text: none }]
  const shown = items.filter((item, i) => i < mostShown || item.level === 'bad')
  const n = items.length - shown.length
  return n ? [...shown, { level: 'warn', text: t('today.more', { n }), href: to('second') }] : shown
}

function describeWait(record: Adjudication): Item {
  const warnings = (readFacts(record)?.warnings ?? []).map((warning) => t(`card.warning.${warning}`))
  const since = t('today.waiting.since', { post: namePost(record), age: age(session.nodeNow - Date.parse(record.searched_at)) })
  const text = [...warnings, since].join(' · ')
  const note = [nameLead(record), ...(readFacts(record)?.caveats ?? [])].join(' · ')
  return { level: warnings.length ? 'bad' : 'warn', text, note, href: to('second', record.id) }
}

/** Lists the referrals in the queue's order. Nobody waits on a discreet alert or a skipped lead. */
export function listWaiting(records: Adjudication[]): Item[] {
  const waiting = records.filter((r) => findGroup(r) === 'waiting' && !r.discreet).sort(compareUrgency)
  return shortenList(waiting.map(describeWait), t('today.waiting.none'))
}

function describeAttention(record: Adjudication): Item[] {
  const { attention, conflict, instruction } = record
  const order = findOverride(record)
  const link = { href: to('second', record.id), note: `${namePost(record)}, ${moment(record.searched_at)}. ${nameLead(record)}` }
  if (attention === 'skipped' && record.unsettled) return [{ ...link, level: 'warn', text: second('attention.question') }]
  if (attention === 'dismissed' || attention === 'skipped') return [{ ...link, level: 'warn', text: t(`today.attention.${attention}`) }]
  const text = [order && instruction && advice(instruction.title), conflict && second(`conflict.${conflict}`)].filter(Boolean).join(' · ')
  return text ? [{ ...link, level: 'bad', order, text }] : []
}

/** Lists the records that call for attention, those with an order first. */
export function listAttention(records: Adjudication[]): Item[] {
  const groups = ['call_owner', 'release', 'waiting', 'conflict', 'hand_over', 'review'] as const
  const items = groups.flatMap((group) => records.filter((r) => findGroup(r) === group).flatMap(describeAttention))
  return shortenList(items, t('today.attention.none'))
}
