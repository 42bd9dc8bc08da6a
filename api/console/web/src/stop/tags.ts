// What a row of the queue says of a stop, in a few words each.
import { readEnding, readFacts } from '../referral/facts'
import { looks } from '../referral/looks'
import { findOverride, listSameStop, readStage } from '../referral/standing'
import { advice, type Schemas, word } from '../shell/kit'
import type { Tone } from '../ui/tone'
import { describeListAge, nameOrder, nameStatus } from './names'
import { isRemark } from './others'
import { findGroup } from './triage'
import { listNotes } from './warnings'
import { t } from './words'

type Adjudication = Schemas['Adjudication']
export type RowTag = { text: string; tone: Tone }

/** Returns the order that takes the place of the verdict. A row says release only while the node calls for attention to it. */
export const findRowOrder = (a: Adjudication) => (findOverride(a) === 'release' && !a.attention ? undefined : findOverride(a))

function nameTask(a: Adjudication): string {
  if (a.stop?.at_post && a.stop.instruction.order !== 'decide') return nameOrder(a.stop)
  if (findRowOrder(a) && a.instruction) return advice(a.instruction.title)
  if (findGroup(a) !== 'waiting') return nameStatus(a)
  if (a.discreet) return t(a.minor ? 'queue.minor' : 'queue.discreet.short')
  return a.unsettled && !a.awaits ? t('lead.title.unsettled') : ''
}

/** Returns what is to be done or was decided. A traveller who only waits for a comparison has no such tag. */
export function findTask(a: Adjudication): RowTag {
  const tones: Record<string, Tone> = { held: 'danger', waiting: 'calm', review: 'warn', decided: 'plain' }
  return { text: nameTask(a), tone: tones[findGroup(a)] ?? looks[readStage(a)]?.[1] ?? 'warn' }
}

/** Lists what speaks for the traveller, and a face that agrees. */
export function listFindings(a: Adjudication): RowTag[] {
  const isOver = findGroup(a) === 'decided'
  if (isOver && a.status !== 'confirmed') return []
  const tags = (a.view?.evidence ?? []).flatMap(({ lines }) => lines).flatMap((line): RowTag[] => {
    if (isRemark(line)) return a.attention === 'held_twice' ? [] : [{ text: t('queue.favour'), tone: 'favour' }]
    const isFace = line.kinds?.join() === 'face'
    if (line.side === 'against') return [{ text: isFace ? t('queue.face.other') : advice(line.text), tone: 'favour' }]
    return !isOver && line.side === 'for' && line.kinds?.[0] === 'face' ? [{ text: t('queue.face.close'), tone: 'plain' }] : []
  })
  return [...new Map(tags.map((tag) => [tag.text, tag])).values()]
}

/** Lists what must be looked into. records are all those of the queue. */
export function listDoubts(a: Adjudication, records?: Adjudication[]): RowTag[] {
  const now = readFacts(a)
  const group = findGroup(a)
  const ending = a.block ? 'blocked' : readEnding(a)
  const conflict = listSameStop(a, records).find((other) => other.conflict)?.conflict
  return [
    ...listNotes(a).map(({ kind, text, brief }) => (brief ? advice(brief) : group !== 'decided' && word('queue.note', kind, advice(text)))),
    !findRowOrder(a) && ending && t(`ending.${ending}`),
    conflict && t(`conflict.${conflict}`),
    now?.may_have_expired && t('card.doubt'),
    a.discreet && !a.minor && t('queue.discreet'),
    a.predates_restore ? t('record.restored') : a.history_gap && t('record.gap'),
    a.attention === 'dismissed' && t(a.overruled ? 'attention.overruled' : 'attention.dismissed'),
    a.instruction?.order === 'act' && group !== 'held' && !a.follow_ups?.length && t('follow.missing'),
    ...(group === 'waiting' ? [now?.changed && t('queue.changed'), now?.unknown && t('queue.unknown'), ...describeListAge(a)] : []),
  ].flatMap((text) => (text ? [{ text, tone: 'warn' as const }] : []))
}
