import { descriptionKeys } from '../lib/description'

/** The tabs in which a warrant is read and changed, each with the keys of the fields that it shows. */
export const parts = {
  identity: [
    'column.names', 'person.birth', 'column.father', 'column.mother', 'papers.sex', 'column.nationalities',
    ...descriptionKeys.map((key) => `column.${key}`),
  ],
  documents: ['nav.documents'],
  objects: ['entry.objects'],
  warrant: [
    'column.status', 'column.category', 'column.action', 'column.warnings', 'column.contact', 'column.caveats', 'column.offence',
    'column.legal_basis', 'column.case_reference', 'column.issued', 'column.review_by', 'column.expires_at', 'entry.extensions',
    'entry.facts', 'column.assessments',
  ],
  sharing: ['column.releasable_to'],
}
export type Part = keyof typeof parts

export const isPart = (tab: string): tab is Part => tab in parts
