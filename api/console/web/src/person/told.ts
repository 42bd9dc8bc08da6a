import { descriptionKeys } from '../lib/description'
import { day, t } from '../office/words'
import { country, date, type Schemas } from '../shell/kit'

type Key = Parameters<typeof t>[0]

/** An entry, or what one would become. */
export type Said = Omit<Schemas['EntryInput'], 'faces' | 'status'> & { status?: string; faces?: readonly unknown[]; extensions?: Schemas['Extension'][] }
/** One value; text is somebody's, in any script, and note is the console's. */
export type Line = { text: string; note?: string }
export type Told = { key: string; label: string; lines: Line[] }

const some = (text?: string): Line[] => (text?.trim() ? [{ text }] : [])
const many = (all?: readonly string[]): Line[] => (all ?? []).map((text) => ({ text }))

const range = (b: Schemas['Birth']) => [date(b.date) + (b.to ? `–${date(b.to)}` : ''), b.place].filter(Boolean).join(', ')
const paper = (d: Schemas['Document']) => ({
  text: d.number,
  note: [t(`document.${d.type}`), d.issuer && country(d.issuer), d.expiry && t('document.until', { date: date(d.expiry) }), d.status && d.status !== 'valid' && t(`document.status.${d.status}`)].filter(Boolean).join(', '),
})

/** Names an entry by its person or, while the owner is unknown, by its vehicle, boat or phone. */
export function nameEntry({ names, objects }: Pick<Said, 'names' | 'objects'>): string {
  return names?.[0]?.full ?? (objects?.[0] ? `${t(`object.${objects[0].kind}`)} ${objects[0].value}` : t('lead.nameless'))
}

/** Whether an entry has objects, and nothing with which a traveller could be compared. */
export const isOwnerUnknown = (e: Schemas['Entry']): boolean =>
  !!e.objects?.length && !e.names.length && !e.documents?.length && e.faces.every(({ model }) => model === 'picture_only')

/** What an entry says, field by field, in words. */
export function told(e: Said): Told[] {
  const all: [Key, Line[]][] = [
    ['column.status', e.status ? [{ text: t(`status.${e.status}` as Key) }] : []],
    ['column.names', (e.names ?? []).map((n) => ({ text: n.full, note: n.kind === 'primary' ? undefined : t(`name.${n.kind}`) }))],
    ['person.birth', (e.births ?? []).map((b) => ({ text: range(b) }))],
    ['column.father', some(e.parents?.father)],
    ['column.mother', some(e.parents?.mother)],
    ['papers.sex', e.sex ? [{ text: t(`sex.${e.sex}`) }] : []],
    ['column.nationalities', many(e.nationalities?.map(country))],
    ...descriptionKeys.map((key): [Key, Line[]] => [`column.${key}`, some(e[key])]),
    ['nav.documents', (e.documents ?? []).map(paper)],
    ['entry.objects', (e.objects ?? []).map((o) => ({ text: o.value, note: t(`object.${o.kind}`) }))],
    ['group.photo', e.faces?.length ? [{ text: String(e.faces.length) }] : []],
    ['column.category', e.category ? [{ text: t(`category.${e.category}`) }] : []],
    ['column.action', e.action ? [{ text: t(`action.${e.action}`) }] : []],
    ['column.warnings', many(e.warnings?.map((w) => t(`entry.warning.${w}`)))],
    ['column.contact', some(e.contact)],
    ['column.caveats', many(e.caveats)],
    ['column.offence', some(e.offence)],
    ['column.legal_basis', some(e.legal_basis)],
    ['column.case_reference', some(e.case_reference)],
    ['column.issued', e.issued ? [{ text: day(e.issued) }] : []],
    ['column.review_by', e.review_by ? [{ text: day(e.review_by) }] : []],
    ['column.expires_at', e.expires_at ? [{ text: day(e.expires_at) }] : []],
    ['entry.extensions', (e.extensions ?? []).map((x) => ({ text: x.assessment, note: t('entry.extended', { at: day(x.at), until: day(x.expires_at) }) }))],
    ['column.distinct_from', many(e.distinct_from?.map((d) => d.reason))],
    ['column.same_person_as', some(e.same_person_as && t('link.other'))],
    ['entry.facts', some(e.facts)],
    ['column.assessments', some(e.assessments)],
    ['column.releasable_to', many(e.releasable_to?.map(country))],
  ]
  return all.map(([key, lines]) => ({ key, label: t(key), lines }))
}

/** A field that differs between two states of an entry. */
export type Difference = Told & { before: Line[] }

/** What differs between two states of an entry, in words. */
export function differences(before: Said, after: Said): Difference[] {
  const old = told(before)
  return told(after).map((now, i) => ({ ...now, before: old[i]!.lines })).filter((d) => JSON.stringify(d.lines) !== JSON.stringify(d.before))
}

/** Words both values of one field, such as `contact` or `parents.father`. */
export function describeClash(field: string, mine: Said, theirs: Said) {
  const [key, parent] = field.split('.') as [keyof Said, ('father' | 'mother')?]
  const [own, other] = [mine, theirs].map((e) =>
    told({ [key]: parent ? { [parent]: e.parents?.[parent] } : e[key] } as unknown as Said).find((one) => one.lines.length))
  return { field, label: (own ?? other)?.label ?? field, mine: own?.lines ?? [], theirs: other?.lines ?? [] }
}
