import type { Schemas } from '../lib/api'
import { country, date, listed, word } from '../lib/words.svelte'
import type { Standing } from '../referral/standing'
import { t } from './words'

export type Row = Schemas['FieldComparison']

export const labels = {
  name: 'zone.name', birth: 'zone.birth', birth_place: 'person.place', sex: 'papers.sex', nationality: 'zone.nationality',
  father: 'person.father', mother: 'person.mother', document: 'zone.number',
} as const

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
  ].filter((row) => row.traveller.length + row.entry.length)
}

/** Returns what the node says of the traveller's face beside a record's listed person, if the two were compared. */
export function findFaceLine(record: Standing, evidence?: Schemas['PersonEvidence'][]): Schemas['EvidenceLine'] | undefined {
  const person = evidence?.find(({ entry_ids }) => entry_ids.includes(record.entry_id))
  return person?.lines.find(({ side, kinds }) => side !== 'not_compared' && kinds?.includes('face'))
}

export function formatValue(field: Row['field'], value: string): string {
  if (field === 'birth') return value.split(' – ').map(date).join(' – ')
  if (field === 'sex') return word('papers.sex', value)
  return field === 'nationality' ? country(value) : value
}

/** Says what would settle the doubt: the faces, what only the entry tells, and what disagrees. */
export function listChecks(rows: Row[], hasEntryPhoto: boolean, hasTravellerPhoto: boolean): string[] {
  const nameFields = (test: (row: Row) => boolean) => listed(rows.filter(test).map((row) => t(labels[row.field]).toLowerCase()))
  const missing = nameFields((row) => !row.traveller?.length && row.field !== 'sex')
  const differs = (row: Row) => row.agreement === 'different' || row.agreement === 'similar'
  const differing = nameFields((row) => differs(row) && !row.stated)
  const stated = nameFields((row) => differs(row) && !!row.stated)
  return [
    t(!hasEntryPhoto ? 'doubt.no_photo' : hasTravellerPhoto ? 'doubt.faces' : 'doubt.photo'),
    missing && t('doubt.ask', { fields: missing }),
    differing && t('doubt.differs', { fields: differing }),
    stated && t('doubt.stated', { fields: stated }),
    t('doubt.owner'),
  ].filter(Boolean)
}
