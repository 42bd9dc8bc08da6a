import type { Schemas } from '../../api'
import { to } from '../../route.svelte'
import { nameSubject } from '../../second/names'
import { findGroup } from '../../second/triage'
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

/** Lists the referrals, the longest wait first. Nobody waits on a discreet alert or a skipped lead. */
export function listWaiting(records: Adjudication[]): Item[] {
  const waited = (record: Adjudication) => session.nodeNow - Date.parse(record.searched_at)
  const waiting = records.filter((r) => findGroup(r) === 'waiting' && !r.discreet).sort((a, b) => waited(b) - waited(a))
  return shortenList(waiting.map((r) => ({
    level: 'warn', text: t('today.waiting.since', { post: namePost(r), age: age(waited(r)) }), note: nameLead(r), href: to('second', r.id),
  })), t('today.waiting.none'))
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
