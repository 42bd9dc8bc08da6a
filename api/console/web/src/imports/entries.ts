import { answer, api, day, listActions, listCategories, listDocumentTypes, listSexes, t, wordBirths } from '../office/kit'
import { ahead } from '../person/form/draft.svelte'
import type { Kind } from './kinds'

/** Lists of wanted persons. */
export const entries: Kind = {
  name: 'entries',
  listSettings: () => [
    { key: 'category', options: listCategories(), proposed: 'smuggler' },
    { key: 'action', options: listActions() },
    { key: 'offence' },
    { key: 'legal_basis', hint: t('edit.basis.hint') },
    { key: 'case_reference' },
    { key: 'expires_at', isDate: true, proposed: ahead(3) },
    { key: 'status', options: [['active', t('status.active')], ['draft', t('status.draft')]], hint: t('import.status.hint') },
    { key: 'issuer', hint: t('document.issuer.hint') },
    { key: 'releasable_to', hint: t('edit.releasable.hint') },
    { key: 'extension_assessment', hint: t('edition.assessment') },
  ],
  listMeanings: () => ({
    action_unknown: listActions(), category_unknown: listCategories(), sex_unknown: listSexes(), document_type_unknown: listDocumentTypes(),
  }),
  planFields: ['name', 'birth', 'documents', 'warnings', 'action', 'expires_at'],
  describeRow: ({ names, births, documents, warnings = [], caveats = [], action, expires_at: end }) => [
    names?.[0]?.full, wordBirths(births).join(', '), documents?.map(({ number }) => number).join(', '),
    [...warnings.map((danger) => t(`entry.warning.${danger}`)), ...caveats].join(' · '), action && t(`action.${action}`), end && day(end),
  ],
  send: ({ batch, label, lines, dryRun, key, signal }) => answer(api.POST('/v1/imports/{batch}/entries', {
    params: { path: { batch }, query: { dry_run: dryRun }, header: { 'Idempotency-Key': key, 'X-Keep-Pictures': true } },
    body: {
      label,
      lines: lines.map(({ line, id, revision, entry, review, source, update }) => ({ line, id, revision, entry, review, source, update })),
    },
    signal,
  })),
  undo: (batch, reason, key, signal) => answer(api.POST('/v1/imports/{batch}/undo', {
    params: { path: { batch }, header: { 'Idempotency-Key': key } }, body: { reason }, signal,
  })),
}
