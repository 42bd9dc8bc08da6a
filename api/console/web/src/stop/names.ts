import { nameVerdict } from '../lead/verdict.svelte'
import { readFacts } from '../referral/facts'
import { nameMeasure } from '../referral/instruction'
import { isDismissal, type Standing } from '../referral/standing'
import { advice, age, country, lang, moment, type Schemas, session } from '../shell/kit'
import { findStart } from './triage'
import { t } from './words'

/** Names an account by its login, without its edge post, which the record names. Failing that, the end of the id tells accounts apart. */
export const nameAccount = (id: string, login: string | undefined) => (id.includes('/') ? login?.replace(/^.*?\//, '') : login) ??
  `…${id.slice(-6)}`

/** Reports whether a record was closed because its passenger never came. */
export const isAbsent = ({ status, steps }: Schemas['Adjudication']) =>
  status === 'inconclusive' && Boolean(steps.filter((step) => !step.late && !step.void).at(-1)?.did_not_come)

/** Words one verdict of a record. */
export function nameStep(step: Schemas['VerdictStep'], onDocument: boolean): string {
  if (step.splits) return t('split.step')
  if (step.free_again) return t('free.title')
  return step.did_not_come ? t('absent.said') : nameVerdict(step.verdict, onDocument)
}

/** Says how a record stands, with the last thing that followed a hit. */
export function nameStatus(record: Schemas['Adjudication']): string {
  if (record.attention === 'skipped') return t(record.unsettled ? 'attention.question' : 'attention.skipped')
  if (isAbsent(record)) return t('absent.said')
  if (record.object) return t('record.object')
  const last = record.follow_ups?.at(-1)
  return nameVerdict(record.status, !!record.document) + (last ? ` · ${nameMeasure(last.measure, last.escaped)}` : '')
}

/** Words the one order for a stop's traveller in a few words. */
export function nameOrder({ instruction: { order, action, title }, measure }: Schemas['TravellerStop']): string {
  if (measure && (order === 'act' || order === 'none')) return t(`measure.${measure}`)
  return action ? t(`action.${action}`) : advice(title)
}

/** Says how old the list of a record's entry is, if its owner is late. */
export function describeListAge(record: Schemas['Adjudication']): string[] {
  const partners = readFacts(record)?.stamp.partners ?? []
  const late = partners.filter((p) => (p.late || p.quarantine) && record.entry_id.startsWith(`${p.origin}-`))
  return late.map((p) => t('stale.partner', { country: country(p.origin), age: age(p.age_ms) }))
}

/** Says where a traveller is and how long he has waited, or where and when he was. */
export function describeStay(record: Schemas['Adjudication'], separator = ', '): string {
  const post = record.post || t('status.nopost')
  if (record.stop?.at_post) return post + separator + t('queue.since', { age: age(session.nodeNow - findStart(record)) })
  return post + separator + moment(record.searched_at)
}

/** Says the same in the few characters that a row has. */
export function abridgeStay(record: Schemas['Adjudication']): string {
  if (!record.stop?.at_post) return describeStay(record, ' · ')
  const minutes = Math.max(1, Math.floor((session.nodeNow - findStart(record)) / 60_000))
  const [unit, count] = minutes < 120 ? ['minute', minutes] : ['hour', Math.floor(minutes / 60)]
  return `${record.post || t('status.nopost')} · ${new Intl.NumberFormat(lang(), { style: 'unit', unit }).format(count)}`
}

/** Reports whether two names have the same words, in any order and case. */
export function isSameName(first: string, second = ''): boolean {
  const sortWords = (name: string) => name.toLowerCase().split(/\s+/).sort().join(' ')
  return sortWords(first) === sortWords(second)
}

/** Words a verdict that the second line may give, as the desk does. */
export const nameAnswer = (verdict: Schemas['Verdict'], record: Standing) =>
  verdict === 'possible' ? t('verdict.reopen') : nameVerdict(verdict, !!record.document)

/** Reports whether another lead gives the traveller an order that this record does not. */
export function isLedByOther({ id, stop, instruction }: Standing): boolean {
  if (!stop?.at_post || stop.record_id === id) return false
  return stop.instruction.order !== instruction?.order || stop.instruction.action !== instruction.action
}

/** Says how one lead of a record's stop stands. full is that lead's record, if the screen has it. */
export function nameLeadState(lead: Schemas['StopLead'], { stop }: Standing, full?: Standing): string {
  if (lead.order === 'none' && isDismissal(lead.status)) return nameVerdict(lead.status, !!full?.document)
  if (lead.order !== 'act') return advice(lead.title)
  if (stop?.measure) return nameVerdict(lead.status, !!full?.document)
  return full?.instruction?.action ? t(`action.${full.instruction.action}`) : advice(lead.title)
}
