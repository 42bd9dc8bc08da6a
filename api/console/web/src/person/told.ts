import type { Schemas } from '../lib/api'
import { country, date } from '../lib/words.svelte'
import { day, type Key, t } from '../office/words'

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

/** What an entry says, field by field, in words. */
export function told(e: Said): Told[] {
  const all: [Key, Line[]][] = [
    ['entry.status', e.status ? [{ text: t(`status.${e.status}` as Key) }] : []],
    ['entry.names', (e.names ?? []).map((n) => ({ text: n.full, note: n.kind === 'primary' ? undefined : t(`name.${n.kind}`) }))],
    ['entry.births', (e.births ?? []).map((b) => ({ text: range(b) }))],
    ['entry.father', some(e.parents?.father)],
    ['entry.mother', some(e.parents?.mother)],
    ['entry.sex', e.sex ? [{ text: t(`sex.${e.sex}`) }] : []],
    ['entry.nationalities', many(e.nationalities?.map(country))],
    ['entry.documents', (e.documents ?? []).map(paper)],
    ['entry.objects', (e.objects ?? []).map((o) => ({ text: o.value, note: t(`object.${o.kind}`) }))],
    ['entry.faces', e.faces?.length ? [{ text: String(e.faces.length) }] : []],
    ['entry.category', e.category ? [{ text: t(`category.${e.category}`) }] : []],
    ['entry.action', e.action ? [{ text: t(`action.${e.action}`) }] : []],
    ['entry.warnings', many(e.warnings?.map((w) => t(`entry.warning.${w}`)))],
    ['entry.contact', some(e.contact)],
    ['entry.caveats', many(e.caveats)],
    ['entry.offence', some(e.offence)],
    ['entry.basis', some(e.legal_basis)],
    ['entry.reference', some(e.case_reference)],
    ['entry.issued', e.issued ? [{ text: day(e.issued) }] : []],
    ['entry.review', e.review_by ? [{ text: day(e.review_by) }] : []],
    ['entry.expires', e.expires_at ? [{ text: day(e.expires_at) }] : []],
    ['entry.extensions', (e.extensions ?? []).map((x) => ({ text: x.assessment, note: t('entry.extended', { at: day(x.at), until: day(x.expires_at) }) }))],
    ['entry.distinct', (e.distinct_from ?? []).map((d) => ({ text: d.reason, note: d.entry }))],
    ['column.same_person_as', some(e.same_person_as)],
    ['entry.facts', some(e.facts)],
    ['entry.assessments', some(e.assessments)],
    ['entry.releasable', many(e.releasable_to?.map(country))],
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
