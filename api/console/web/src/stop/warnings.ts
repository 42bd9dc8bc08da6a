// The warnings of a stop, sorted by where a screen shows them.
import type { Schemas } from '../lib/api'
import { advice, t } from '../lib/words.svelte'
import { readFacts } from '../referral/facts'
import type { Standing } from '../referral/standing'

type Warning = Schemas['StopWarning']
const isNote = ({ kind, brief }: Warning) => !!brief || kind === 'already_arrested' || kind === 'cleared_document'

/** Lists what one must know before approaching the traveller, from all his leads and from his papers. */
export function listDangers(record: Standing, ofPapers: Warning[] = []): string[] {
  const now = readFacts(record)
  // A referral whose record has just been deleted has no view.
  if (!record.view) return [...(now?.warnings ?? []).map((danger) => t(`card.warning.${danger}`)), ...(now?.caveats ?? [])]
  const given = record.view.warnings?.filter((one) => one.kind !== 'specimen' && !isNote(one)) ?? []
  return [...new Set([...given, ...ofPapers].map(({ text }) => advice(text)))]
}

/** Lists an earlier arrest or clearance, and the marks of the stop. None of these is a danger. */
export const listNotes = (record: Standing) => record.view?.warnings?.filter(isNote) ?? []

export const isSpecimen = (record: Standing) => Boolean(record.view?.warnings?.some(({ kind }) => kind === 'specimen'))
