import { answer, api, type Schemas } from '../../api'
import { type Choices, listDocumentTypes } from '../choices'
import { ahead, partial, through } from '../entries/draft.svelte'
import type { Kind } from '../imports/kinds'
import { t } from '../words'

type Input = Schemas['ReportInput']
export const types = ['passport', 'identity_card', 'residence_permit', 'visa', 'driving_licence', 'other'] as const
export const statuses = ['lost', 'stolen', 'stolen_blank', 'revoked', 'forged_series'] as const
export const listStatuses = (): Choices => statuses.map((code) => [code, t(`report.${code}`)])

/** Years that a report is kept unless it says otherwise. */
const years = 10
export const ends = () => ahead(years)

/** A report as the API takes it, from what was typed, field by field; until: when the one that is changed ended. */
export const reportOf = (s: Record<string, string>, until?: string): Input => ({
  specimen: false,
  type: s.type as Input['type'], number: s.number!.trim(), issuer: s.issuer!.trim().toUpperCase(), status: s.status as Input['status'],
  reported: partial(s.reported!), reference: s.reference!.trim(), keep_until: /^\d{4}-\d\d-\d\d$/.test(partial(s.keep_until!)) ? through(partial(s.keep_until!), until) : s.keep_until!,
  ...(s.number_to?.trim() && { number_to: s.number_to.trim() }), ...(s.expiry?.trim() && { expiry: partial(s.expiry) }),
})

/** Lists of reported documents. */
export const documents: Kind = {
  name: 'documents',
  listSettings: () => [
    { key: 'type', options: listDocumentTypes(), proposed: 'passport' },
    { key: 'issuer', hint: t('import.issuer.hint') },
    { key: 'status', options: listStatuses() },
    { key: 'reported', isDate: true, proposed: ahead(0) },
    { key: 'reference', hint: t('report.reference.hint') },
    { key: 'keep_until', isDate: true },
    { key: 'releasable_to' },
  ],
  listMeanings: () => ({ status_unknown: listStatuses(), document_type_unknown: listDocumentTypes() }),
  send: ({ batch, label, lines, dryRun, key, signal }) => answer(api.POST('/v1/documents/imports/{batch}', {
    params: { path: { batch }, query: { dry_run: dryRun }, header: { 'Idempotency-Key': key } },
    body: { label, lines: lines.map(({ line, id, report }) => ({ line, id, report: report! })) },
    signal,
  })),
  undo: (batch, reason, key, signal) => answer(api.POST('/v1/documents/imports/{batch}/undo', {
    params: { path: { batch }, header: { 'Idempotency-Key': key } }, body: { reason }, signal,
  })),
}
