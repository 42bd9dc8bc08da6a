import type { Schemas } from '../api'
import { readFacts } from '../facts'
import { nameVerdict } from '../verdict.svelte'
import { age, country } from '../words.svelte'
import { t } from './words'

/** Names an account by its login. Where the node knows none, as for an edge post's, the end of the id tells accounts apart. */
export const nameAccount = (id: string, login: string | undefined) => login ?? `…${id.slice(-6)}`

/** Names the listed person or the reported document that a record is about; '' where the reader may not know. */
export function nameSubject({ document, entry_name }: Schemas['Adjudication']): string {
  return document ? [t(`referred.${document.status ?? 'unknown'}`), document.number].filter(Boolean).join(' ') : (entry_name ?? '')
}

/** Says how a record stands, with the last thing that followed a hit. */
export function nameStatus(record: Schemas['Adjudication']): string {
  if (record.attention === 'skipped') return t(record.unsettled ? 'attention.question' : 'attention.skipped')
  const last = record.follow_ups?.at(-1)
  return nameVerdict(record.status, !!record.document) + (last ? ` · ${t(`measure.${last.measure}`)}` : '')
}

/** Says how old the list of a record's entry is, if this node is cut off or the entry's owner is late. */
export function describeListAge(record: Schemas['Adjudication']): string[] {
  const now = readFacts(record)
  if (!now) return []
  const { connected, age_ms, partners = [] } = now.stamp
  const late = partners.filter((p) => (p.late || p.quarantine) && record.entry_id.startsWith(`${p.origin}-`))
  return [
    ...(connected ? [] : [t('stale.node', { age: age(age_ms) })]),
    ...late.map((p) => t('stale.partner', { country: country(p.origin), age: age(p.age_ms) })),
  ]
}
