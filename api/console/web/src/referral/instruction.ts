import { session } from '../account/session.svelte'
import { nameVerdict } from '../lead/verdict.svelte'
import type { Schemas } from '../lib/api'
import { advice, t } from '../lib/words.svelte'
import { referrals } from './referrals.svelte'
import { findOverride, readStage, type Standing } from './standing'

/** Names a measure. The API has an escape as a release with a mark. */
export const nameMeasure = (measure: Schemas['Measure'], escaped?: boolean) => t(`measure.${escaped ? 'escaped' : measure}`)

/** Words how a record stands and what the node orders. */
export function wordInstruction(record: Standing, stage = readStage(record)): { heading: string; text: string } {
  const { instruction, status, measure = record.stop?.measure } = record
  const text = instruction ? advice(instruction.advice) : ''
  if (instruction && findOverride(record)) {
    return { heading: advice(instruction.title), text }
  }
  if (stage === 'awaits' || stage === 'disputed') return { heading: t(`decision.${stage}`), text: '' }
  const last = record.view?.custody?.filter((step) => !step.in_error).at(-1)
  if (stage === 'closed' && measure) return { heading: nameMeasure(measure, last?.follow_up.escaped), text }
  const heading = nameVerdict(status, !!record.document)
  if (status === 'possible') return { heading, text: record.awaits ? text : '' }
  if (status !== 'confirmed') return { heading, text }
  if (measure && instruction?.order === 'act') return { heading: `${heading} · ${t(`measure.${measure}`)}`, text: '' }
  return { heading, text: instruction?.action ? t(`action.${instruction.action}`) : text }
}

/** Says where the decision on a referral will come from. */
export function wordOutlook() {
  if (!session.reachable) return t('decision.cut')
  return t(referrals.current ? 'decision.coming' : 'decision.local')
}

/** Names the listed person or the reported document of a record, and says which it is. */
export function nameSubject({ document, entry_name: name, status, unsettled }: Partial<Standing>) {
  if (document) return `${t(`referred.${(status === 'confirmed' && document.status) || 'unknown'}`)} ${document.number ?? ''}`
  return name ? t('stop.listed', { name }) : t(unsettled ? 'lead.title.unsettled' : 'notice.unnamed')
}
