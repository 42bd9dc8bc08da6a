import { type ComparedRow, readAgreement } from '../lead/details/ComparisonTable.svelte'
import { descriptionKeys } from '../lib/description'
import type { Standing } from '../referral/standing'
import { advice, country, date, listed, type Schemas, word } from '../shell/kit'
import { isRemark } from './others'
import { t } from './words'

export type Row = Schemas['FieldComparison']

const labels = {
  name: 'zone.name', birth: 'zone.birth', birth_place: 'person.place', sex: 'papers.sex', nationality: 'papers.nationality',
  father: 'person.father', mother: 'person.mother', document: 'zone.number',
} as const

const nameField = (field: Row['field']) => (field in labels ? t(labels[field as keyof typeof labels]) : word('column', field))

const formatDocument = (d: { number: string; issuer?: string }) => d.number + (d.issuer ? ` (${d.issuer})` : '')

/** Returns the node's comparison. Without one, it lists what is known of each side and judges nothing. */
export function listRows(attachment: Schemas['Attachment'] | null, entry: Schemas['Entry'] | null): Row[] {
  if (attachment?.comparison?.length) return attachment.comparison
  const person = attachment?.traveller
  const keep = (values: (string | undefined)[]) => values.filter((value): value is string => !!value)
  const makeRow = (field: Row['field'], shown: (string | undefined)[] = [], known: (string | undefined)[] = []) =>
    ({ field, traveller: keep(shown), entry: keep(known), agreement: 'unknown' as const })
  return [
    makeRow('name', person?.names, entry?.names.map((n) => n.full)),
    makeRow('birth', [person?.birth], entry?.births?.map((b) => keep([b.date, b.to]).join(' – '))),
    makeRow('birth_place', [person?.birth_place], entry?.births?.map((b) => b.place)),
    makeRow('sex', [person?.sex], [entry?.sex]),
    makeRow('nationality', [person?.nationality], entry?.nationalities),
    makeRow('father', [person?.parents?.father], [entry?.parents?.father]),
    makeRow('mother', [person?.parents?.mother], [entry?.parents?.mother]),
    makeRow('document', person?.documents?.map(formatDocument), entry?.documents?.map(formatDocument)),
    ...descriptionKeys.map((key) => makeRow(key, [], [entry?.[key]])),
  ].filter((row) => row.traveller.length + row.entry.length)
}

/** Returns what the node says of the traveller's face beside a record's listed person, if the two were compared. */
export function findFaceLine(record: Standing, evidence?: Schemas['PersonEvidence'][]): Schemas['EvidenceLine'] | undefined {
  const person = evidence?.find(({ entry_ids }) => entry_ids.includes(record.entry_id))
  return person?.lines.find(({ side, kinds }) => side !== 'not_compared' && kinds?.includes('face'))
}

function formatValue(field: Row['field'], value: string): string {
  if (field === 'birth') return value.split(' – ').map(date).join(' – ')
  if (field === 'sex') return word('papers.sex', value)
  return field === 'nationality' ? country(value) : value
}

/** Words the rows for the table, with what differs first. */
export function convertRows(rows: Row[]): ComparedRow[] {
  const ranks = { different: 0, similar: 1, same: 2, unknown: 3 }
  return [...rows].sort((a, b) => ranks[a.agreement] - ranks[b.agreement]).map(({ field, agreement, stated, note, traveller, entry }) => {
    const format = (values: string[] = []) => values.map((value) => formatValue(field, value))
    const isDescription = !(field in labels)
    const sides = { traveller: format(traveller), entry: format(entry) }
    return { label: nameField(field), isDescription, agreement, stated, note: note && advice(note), ...sides }
  })
}

/** Makes the row of the face. Where the node compared none, there is such a row only if the reader can compare for himself. */
export function makeFaceRow(record: Standing, evidence: Schemas['PersonEvidence'][], canCompare: boolean): ComparedRow[] {
  const line = findFaceLine(record, evidence)
  if (line) return [{ label: t('sides.face'), agreement: readAgreement(line), remark: advice(line.text) }]
  return canCompare ? [{ label: t('sides.face'), agreement: 'unknown', remark: t('sides.face.yourself') }] : []
}

/** Returns the evidence without the lines that the table or the line of another traveller says already. */
export function listUnshownEvidence(record: Standing, evidence: Schemas['PersonEvidence'][], rows: Row[]): Schemas['PersonEvidence'][] {
  const face = findFaceLine(record, evidence)
  const findKind = ({ field }: Row) => (field === 'father' || field === 'mother' ? 'parents' : field)
  const isInTable = (line: Schemas['EvidenceLine']) =>
    line === face || line.kinds?.every((kind) => rows.some((row) => findKind(row) === kind && row.agreement === line.agreement))
  return evidence.map((person) => {
    const isOwn = person.entry_ids.includes(record.entry_id)
    return { ...person, lines: person.lines.filter((line) => !isRemark(line) && !(isOwn && isInTable(line))) }
  })
}

/** Says what would settle the doubt: the faces, what only the entry tells, and what disagrees. */
export function listChecks(rows: Row[], hasEntryPhoto: boolean, hasTravellerPhoto: boolean): string[] {
  const nameColumns = (test: (row: Row) => boolean) => listed(rows.filter(test).map((row) => nameField(row.field).toLowerCase()))
  const missing = nameColumns((row) => !row.traveller?.length && row.field !== 'sex')
  const differs = (row: Row) => row.agreement === 'different' || row.agreement === 'similar'
  const differing = nameColumns((row) => differs(row) && !row.stated)
  const stated = nameColumns((row) => differs(row) && !!row.stated)
  return [
    t(!hasEntryPhoto ? 'doubt.no_photo' : hasTravellerPhoto ? 'doubt.faces' : 'doubt.photo'),
    missing && t('doubt.ask', { fields: missing }),
    differing && t('doubt.differs', { fields: differing }),
    stated && t('doubt.stated', { fields: stated }),
    t('doubt.owner'),
  ].filter(Boolean)
}
