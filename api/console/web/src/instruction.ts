import { referrals } from './referrals.svelte'
import { readStage, type Standing } from './standing'
import { nameVerdict } from './verdict.svelte'
import { advice, t } from './words.svelte'

/** Reports whether another record of the same search is open or a hit, so that the traveller may not leave yet. */
function hasOpenSibling({ id }: Standing) {
  const searchedAt = referrals.items?.find((r) => r.id === id)?.searched_at
  return referrals.items?.some((r) => r.id !== id && r.searched_at === searchedAt && ['possible', 'confirmed'].includes(r.status))
}

/** Words how a record stands and what to do now. An action comes from the entry as it is now, never from the lead. */
export function wordInstruction(record: Standing, stage = readStage(record)): { heading: string; text: string } {
  const now = record.entry_now
  if (stage === 'awaits') return { heading: t('decision.awaits'), text: t('decision.do.awaits') }
  const caution = hasOpenSibling(record) ? t('decision.sibling') : ''
  if (stage === 'release') return { heading: t(caution ? 'now.ended' : 'decision.release'), text: `${caution} ${advice(record.advice)}` }
  const heading = nameVerdict(stage, !!record.document)
  if (stage === 'possible') return { heading, text: '' }
  if (stage !== 'confirmed') return { heading, text: caution || t(`decision.do.${stage}`) }
  if (record.measure) return { heading: `${heading} · ${t(`measure.${record.measure}`)}`, text: '' }
  if (now?.may_have_expired) return { heading, text: t('card.doubt') }
  const action = now && !now.unknown && (record.document ? 'seize_document' : now.action)
  return { heading, text: action ? t(`action.${action}`) : '' }
}

/** Names the entry or the reported document of a record. */
export const nameSubject = ({ document, entry_name: name }: Standing) =>
  document ? `${t('finding.title')} ${document.number ?? ''}` : (name ?? t('notice.unnamed'))
