// Other travellers who are held as the person whom a record is about.
import { findStopId, isDismissal, listLeading, type Standing } from '../referral/standing'
import { advice, type Schemas } from '../shell/kit'
import { t } from './words'

/** A record in a list. Only the second line's lists name its post. */
export type Known = Standing & { post?: string }
/** What is said of another traveller, with his record if the reader has it. */
export type OtherTraveller = { text: string; record?: Known }

/** Reports whether a line speaks for the traveller without being about one thing that was compared. */
export const isRemark = ({ side, kinds }: Schemas['EvidenceLine']) => side === 'against' && !kinds?.length

/**
 * Lists the node's remarks in the traveller's favour, each with the stop whose ticket it names. The node tells of another traveller
 * only once both are confirmed, so those who are known to be held already are added for whoever still compares.
 */
export function listOtherTravellers(record: Standing, evidence: Schemas['PersonEvidence'][], known: Known[]): OtherTraveller[] {
  const others = listLeading(known).filter((other) => other.stop && findStopId(other) !== findStopId(record))
  const told = evidence.flatMap(({ lines }) => lines.filter(isRemark)).map(({ text }) => ({
    text: advice(text),
    record: others.find(({ stop, post = '' }) => text.fr.includes(`№ ${stop?.ticket} (${post}`)),
  }))
  if (record.document || !record.stop?.at_post || isDismissal(record.status)) return told
  const entries = evidence.find(({ entry_ids }) => entry_ids.includes(record.entry_id))?.entry_ids ?? [record.entry_id]
  const isHeldAsHim = ({ stop }: Known) =>
    stop?.held && stop.leads.some((lead) => lead.status === 'confirmed' && lead.order !== 'release' && entries.includes(lead.entry_id))
  const untold = others.filter((other) => isHeldAsHim(other) && !told.some((line) => line.record === other))
  const nameStop = ({ stop, post }: Known) => `№\u00a0${stop?.ticket}${post ? ` (${post})` : ''}`
  return [...told, ...untold.map((other) => ({ text: t('other.held', { stop: nameStop(other) }), record: other }))]
}
