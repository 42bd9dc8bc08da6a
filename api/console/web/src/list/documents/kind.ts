import type { Kind } from '../../imports/kinds'
import { type Choices, listDocumentTypes } from '../../office/choices'
import { answer, api, country, date, t } from '../../office/kit'
import { ahead } from '../../person/form/draft.svelte'

export const statuses = ['lost', 'stolen', 'stolen_blank', 'revoked', 'forged_series'] as const
export const listStatuses = (): Choices => statuses.map((code) => [code, t(`report.${code}`)])

/** Lists of reported documents. */
export const documents: Kind = {
  name: 'documents',
  listSettings: () => [
    { key: 'type', options: listDocumentTypes(), proposed: 'passport' },
    { key: 'issuer', hint: t('document.issuer.hint') },
    { key: 'status', options: listStatuses() },
    { key: 'reported', isDate: true, proposed: ahead(0) },
    { key: 'reference', hint: t('report.reference.hint') },
    { key: 'keep_until', isDate: true },
    { key: 'releasable_to' },
  ],
  listMeanings: () => ({ status_unknown: listStatuses(), document_type_unknown: listDocumentTypes() }),
  planFields: ['number', 'type', 'issuer', 'status', 'reported', 'reference'],
  describeRow(_, line) {
    if (!line?.report) return ['', '', '', '', '', '']
    const { number, number_to: last, type, issuer, status, reported, reference } = line.report
    return [last ? `${number}–${last}` : number, t(`document.${type}`), country(issuer), t(`report.${status}`), date(reported), reference]
  },
  send: ({ batch, label, lines, dryRun, key, signal }) => answer(api.POST('/v1/documents/imports/{batch}', {
    params: { path: { batch }, query: { dry_run: dryRun }, header: { 'Idempotency-Key': key } },
    body: { label, lines: lines.map(({ line, id, report, fields }) => ({ line, id, report: report!, fields })) },
    signal,
  })),
  undo: (batch, reason, key, signal) => answer(api.POST('/v1/documents/imports/{batch}/undo', {
    params: { path: { batch }, header: { 'Idempotency-Key': key } }, body: { reason }, signal,
  })),
}
