import type { Schemas } from '../lib/api'
import { advice } from '../lib/words.svelte'
import { t } from '../office/words'
import { nameSubject } from '../referral/instruction'
import { findOverride } from '../referral/standing'
import { to } from '../shell/route.svelte'
import { describeStay } from '../stop/names'
import { findGroup, groups } from '../stop/triage'
import { t as second } from '../stop/words'
import type { Item } from './item'

type Adjudication = Schemas['Adjudication']

const mostShown = 3

/** Keeps the first items and every urgent one, and links to the queue for the rest. */
function shortenList(items: Item[], none: string): Item[] {
  if (!items.length) return [{ level: 'good', text: none }]
  const shown = items.filter((item, i) => i < mostShown || item.level === 'bad')
  const n = items.length - shown.length
  return n ? [...shown, { level: 'warn', text: t('today.more', { n }), href: to('second') }] : shown
}

function describeAttention(record: Adjudication): Item[] {
  const { attention, conflict, instruction } = record
  const order = findOverride(record)
  const link = { href: to('second', record.id), note: `${describeStay(record)}. ${nameSubject(record)}` }
  if (attention === 'skipped' && record.unsettled) return [{ ...link, level: 'warn', text: second('attention.question') }]
  if (attention === 'dismissed' && record.overruled) return [{ ...link, level: 'warn', text: t('today.attention.overruled') }]
  if (attention === 'dismissed' || attention === 'skipped') return [{ ...link, level: 'warn', text: t(`today.attention.${attention}`) }]
  const text = [order && instruction && advice(instruction.title), conflict && second(`conflict.${conflict}`)].filter(Boolean).join(' · ')
  return text ? [{ ...link, level: 'bad', order, text: record.stop ? `№ ${record.stop.ticket} · ${text}` : text }] : []
}

/** Lists what calls for attention although nobody is at the post, the orders first. */
export function listAttention(records: Adjudication[]): Item[] {
  const tasks = records.filter((r) => r.attention && !r.stop?.at_post)
  const items = groups.flatMap((group) => tasks.filter((r) => findGroup(r) === group).flatMap(describeAttention))
  return shortenList(items, t('today.attention.none'))
}

/** Lists who is at a post for too long, and what waits for a decision on a partner. */
export function listDecisions(day: Schemas['Today'] | undefined, records: Adjudication[]): Item[] {
  const overdue = (day?.overdue ?? []).map((ticket): Item => ({
    level: 'bad', text: t('today.overdue', { ticket }), href: to('second', records.find((r) => r.stop?.ticket === ticket)?.id),
  }))
  const tasks = (day?.partner_tasks ?? []).map(({ kind, text }): Item =>
    ({ level: kind === 'unsent' ? 'bad' : 'warn', text: advice(text), href: to('partners') }))
  return [...overdue, ...tasks]
}
