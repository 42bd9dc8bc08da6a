import type { Schemas } from '../../api'
import type { Photo } from '../../photo'
import { Sending } from '../send.svelte'

type Input = Schemas['EntryInput']
/** What a draft can start from: an entry, or what a form made of one. */
type Source = Omit<Input, 'faces' | 'status'> & { id: string; revision: number }

/** A partial date as people write it, day first, turned into YYYY-MM-DD; 00 is an unknown day or month, and spreadsheets add 00:00. What is no date stays as it is. */
export function partial(text: string): string {
  const parts = text.trim().replace(/[\sT]0?0:00(:00)?$/, '').split(/[\s./-]+/).filter(Boolean)
  if (parts.length > 1 && parts[0]!.length < 4) parts.reverse()
  const date = parts.map((p) => p.padStart(2, '0')).join('-')
  return /^\d{4}-/.test(date) ? date.replace(/(-00)+$/, '') : date
}
/** The other way round. */
export const written = (date = '') => date.split('-').reverse().join('/')

/** When a day begins; was: the instant that the field had, which stays while its day does. */
export const instant = (day: string, was = '') => (day && was.slice(0, 10) === day ? was : day && `${day}T00:00:00Z`)
/** The last second of a day: whoever is wanted until then is wanted on that day too. */
export const through = (day: string, was = '') => (day && was.slice(0, 10) === day ? was : day && `${day}T23:59:59Z`)
const codes = (text: string) => text.toUpperCase().split(/[\s,;]+/).filter(Boolean)
const lines = (text: string) => text.split('\n').map((l) => l.trim()).filter(Boolean)
/** The same day in so many years; of 29 February the next one. */
export const ahead = (years: number) => {
  const day = new Date()
  day.setUTCFullYear(day.getUTCFullYear() + years)
  return day.toISOString().slice(0, 10)
}

export const safetyWarnings = ['armed', 'violent', 'escape_risk'] as const

/** A reference photo that was chosen, and what the node says of it. */
export type Portrait = { photo: Photo; face: Schemas['Box'] | null; verdict: Schemas['PhotoVerdict'] | null; problem: unknown }

const name = (n?: Schemas['Name']) => ({ kind: n?.kind ?? 'primary', full: n?.full ?? '', surname: n?.surname ?? '', given: n?.given ?? '', script: n?.script })
const birth = (b?: Schemas['Birth']) => ({ date: written(b?.date), to: written(b?.to), place: b?.place ?? '' })
const paper = (d?: Schemas['Document']) => ({ type: d?.type ?? 'passport', number: d?.number ?? '', issuer: d?.issuer ?? '', expiry: written(d?.expiry), status: d?.status ?? 'valid' })

/** An entry as it is typed. It lives in memory alone, and outlasts a locked screen. */
export class Draft {
  /** The entry that is changed, and the revision that the change starts from; absent for a new one. */
  id = ''
  revision = $state(0)
  names = $state([name()])
  births = $state([birth()])
  father = $state('')
  mother = $state('')
  sex = $state('')
  nationalities = $state('')
  documents = $state([paper()])
  portraits = $state.raw<Portrait[]>([])
  category = $state('smuggler')
  action = $state('')
  warnings = $state<Schemas['SafetyWarning'][]>([])
  contact = $state('')
  offence = $state('')
  basis = $state('')
  reference = $state('')
  issued = $state(ahead(0))
  review = $state(ahead(1))
  expires = $state(ahead(3))
  facts = $state('')
  assessments = $state('')
  caveats = $state('')
  releasable = $state('')
  specimen = $state(false)
  /** Why it is changed. */
  reason = $state('')
  /** Why it is kept longer than was decided before. */
  assessment = $state('')
  /** Entries with a document of this one whose persons are others, and why. */
  distinct = $state<Schemas['Distinction'][]>([])
  sending = new Sending()
  /** What it started from. */
  private readonly from: Source | undefined

  constructor(e?: Source) {
    if (!e) return
    this.from = e
    this.id = e.id
    this.revision = e.revision
    this.names = e.names?.length ? e.names.map(name) : [name()]
    this.births = e.births?.length ? e.births.map(birth) : [birth()]
    this.father = e.parents?.father ?? ''
    this.mother = e.parents?.mother ?? ''
    this.sex = e.sex ?? ''
    this.nationalities = (e.nationalities ?? []).join(', ')
    this.documents = e.documents?.length ? e.documents.map(paper) : [paper()]
    this.category = e.category
    this.action = e.action
    this.warnings = [...(e.warnings ?? [])]
    this.contact = e.contact ?? ''
    this.offence = e.offence
    this.basis = e.legal_basis
    this.reference = e.case_reference
    for (const [to, from] of [['issued', e.issued], ['review', e.review_by], ['expires', e.expires_at]] as const) this[to] = from.slice(0, 10)
    this.facts = e.facts ?? ''
    this.assessments = e.assessments ?? ''
    this.caveats = (e.caveats ?? []).join('\n')
    this.releasable = (e.releasable_to ?? []).join(', ')
    this.specimen = e.specimen ?? false
    this.distinct = e.distinct_from ?? []
  }

  addName = () => this.names.push({ ...name(), kind: 'alias' })
  addBirth = () => this.births.push(birth())
  addDocument = () => this.documents.push(paper())

  /** Drops rows that nobody filled in, so that the rows are those that are sent. */
  tidy() {
    const keep = <T>(all: T[], has: (one: T) => string) => (all.some(has) ? all.filter(has) : all.slice(0, 1))
    this.names = keep(this.names, (n) => n.full.trim() + n.surname.trim() + n.given.trim())
    this.births = keep(this.births, (b) => b.date.trim() + b.to.trim() + b.place.trim())
    this.documents = keep(this.documents, (d) => d.number.trim())
  }

  /** What is sent. */
  get input(): Input {
    const has = (o: object, ...fields: string[]) => fields.some((f) => (o as Record<string, string>)[f]?.trim())
    const set = <T extends object>(o: T) => Object.fromEntries(Object.entries(o).filter(([, v]) => v !== '' && v !== undefined)) as T
    return {
      category: this.category as Input['category'], action: this.action as Input['action'],
      names: this.names.filter((n) => has(n, 'full', 'surname', 'given')).map((n) => set({ ...n, full: n.full.trim() })),
      births: this.births.filter((b) => has(b, 'date', 'to', 'place')).map((b) => set({ date: partial(b.date), to: partial(b.to), place: b.place.trim() })),
      nationalities: codes(this.nationalities),
      documents: this.documents.filter((d) => has(d, 'number')).map((d) => set({ ...d, number: d.number.trim(), issuer: d.issuer.trim().toUpperCase(), expiry: partial(d.expiry) })),
      facts: this.facts, assessments: this.assessments, legal_basis: this.basis, offence: this.offence, case_reference: this.reference,
      issued: instant(this.issued, this.from?.issued), review_by: instant(this.review, this.from?.review_by), expires_at: through(this.expires, this.from?.expires_at),
      releasable_to: codes(this.releasable), caveats: lines(this.caveats), specimen: this.specimen,
      ...(has(this, 'father', 'mother') && { parents: set({ father: this.father.trim(), mother: this.mother.trim() }) }),
      ...(this.warnings.length && { warnings: [...this.warnings] }),
      ...(this.contact.trim() && { contact: this.contact.trim() }),
      ...(this.sex && { sex: this.sex as Schemas['Sex'] }),
      ...(this.distinct.length && { distinct_from: $state.snapshot(this.distinct) }),
      ...(this.reason.trim() && { reason: this.reason.trim() }), ...(this.assessment.trim() && { extension_assessment: this.assessment.trim() }),
    }
  }
}
