import { type DescriptionKey, descriptionKeys } from '../../lib/description'
import type { Photo } from '../../camera/photo'
import { country, date, type Schemas, Sending } from '../../office/kit'
import { type TypedField, type TypedKind, TypedValues } from '../../office/typed'

type Input = Schemas['EntryInput']
/** What a draft can start from: an entry, or what a form made of one. */
type Source = Omit<Input, 'faces' | 'status'> & { id: string; revision: number }

/** When a day begins; was: the instant that the field had, which stays while its day does. */
export const instant = (day: string, was = '') => (day && was.slice(0, 10) === day ? was : day && `${day}T00:00:00Z`)
/** The last second of a day: whoever is wanted until then is wanted on that day too. */
export const through = (day: string, was = '') => (day && was.slice(0, 10) === day ? was : day && `${day}T23:59:59Z`)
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

/** A name that is typed for the first time isInParts. Any other is changed as a whole, and the node has its parts follow. */
const makeName = (n?: Schemas['Name']) =>
  ({ kind: 'primary' as Schemas['Name']['kind'], full: '', surname: '', given: '', ...n, isInParts: !n })
const writeName = (n: ReturnType<typeof makeName>) => (n.isInParts ? `${n.given.trim()} ${n.surname.trim()}` : n.full).trim()
export const makeAlias = () => makeName({ kind: 'alias', full: '' })
export const makeBirth = () => ({ date: '', place: '' })
export const makeObject = (): Schemas['LinkedObject'] => ({ kind: 'vehicle', value: '' })
export const makeDocument = () => ({ type: 'passport' as Schemas['DocumentType'], number: '', issuer: '', expiry: '', status: 'valid' })
const describe = (e?: Source) => Object.fromEntries(descriptionKeys.map((key) => [key, e?.[key] ?? ''])) as Record<DescriptionKey, string>

/** An entry as it is typed. It lives in memory alone, and outlasts a locked screen. */
export class Draft {
  /** The entry that is changed, and the revision that the change starts from; absent for a new one. */
  id = ''
  readonly typed = new TypedValues()
  revision = $state(0)
  names = $state([makeName()])
  births = $state([makeBirth()])
  father = $state('')
  mother = $state('')
  sex = $state('')
  nationalities = $state('')
  description = $state(describe())
  documents = $state<ReturnType<typeof makeDocument>[]>([])
  objects = $state<Schemas['LinkedObject'][]>([])
  portraits = $state.raw<Portrait[]>([])
  category = $state('')
  action = $state('')
  warnings = $state<Schemas['SafetyWarning'][]>([])
  contact = $state('')
  offence = $state('')
  basis = $state('')
  reference = $state('')
  issued = $state(this.writeDate('past_day', ahead(0)))
  review = $state(this.writeDate('future_day', ahead(1)))
  expires = $state(this.writeDate('future_day', ahead(3)))
  facts = $state('')
  assessments = $state('')
  caveats = $state('')
  releasable = $state<string[]>([])
  /** Countries to add to releasable, as they are typed. */
  moreCountries = $state('')
  specimen = $state(false)
  /** Why it is changed. */
  reason = $state('')
  /** Why it is kept longer than was decided before. */
  assessment = $state('')
  /** Entries with a document of this one whose persons are others, and why. */
  distinct = $state<Schemas['Distinction'][]>([])
  /** The entry that is another warrant for this person, if the link is to be made. */
  samePersonAs = $state('')
  sending = new Sending()
  /** What it started from. */
  private readonly from: Source | undefined
  private readonly initial: string

  /** isMerged tells that the source already holds changes that are not saved. */
  constructor(e?: Source, private readonly isMerged = false) {
    this.from = e
    if (e) this.fill(e)
    this.initial = this.serialize()
  }

  get isUnsaved() {
    return this.isMerged || this.serialize() !== this.initial
  }

  private serialize() {
    return JSON.stringify([this.input, this.listTyped().filter(({ text }) => text), this.portraits.length])
  }

  private fill(e: Source) {
    this.id = e.id
    this.revision = e.revision
    this.names = e.names?.length ? e.names.map(makeName) : [makeName()]
    this.births = e.births?.length ? e.births.map((b) => this.writeBirth(b)) : [makeBirth()]
    this.father = e.parents?.father ?? ''
    this.mother = e.parents?.mother ?? ''
    this.sex = e.sex ?? ''
    this.description = describe(e)
    this.nationalities = this.writeCountries('countries', e.nationalities)
    this.documents = (e.documents ?? []).map((d) => this.writeDocument(d))
    this.objects = (e.objects ?? []).map((o) => ({ ...o }))
    this.category = e.category
    this.action = e.action
    this.warnings = [...(e.warnings ?? [])]
    this.contact = e.contact ?? ''
    this.offence = e.offence
    this.basis = e.legal_basis
    this.reference = e.case_reference
    this.issued = this.writeDate('past_day', e.issued.slice(0, 10))
    this.review = this.writeDate('future_day', e.review_by.slice(0, 10))
    this.expires = this.writeDate('future_day', e.expires_at.slice(0, 10))
    this.facts = e.facts ?? ''
    this.assessments = e.assessments ?? ''
    this.caveats = (e.caveats ?? []).join('\n')
    this.releasable = [...(e.releasable_to ?? [])]
    this.specimen = e.specimen ?? false
    this.distinct = e.distinct_from ?? []
  }

  // These write stored values as the form shows them, and note that the texts need no reading.
  private writeDate(kind: TypedKind, value = '') {
    return this.typed.remember(kind, date(value), { date: value })
  }

  private writeCountries(kind: TypedKind, countries: string[] = []) {
    return this.typed.remember(kind, countries.map(country).join(', '), { countries })
  }

  private writeBirth(b: Schemas['Birth']) {
    const text = [b.date, b.to].flatMap((end) => (end ? [date(end)] : [])).join(' - ')
    return { date: this.typed.remember('birth', text, { birth: { date: b.date, to: b.to } }), place: b.place ?? '' }
  }

  private writeDocument(d: Schemas['Document']) {
    return {
      type: d.type, status: d.status ?? '', expiry: this.writeDate('future_date', d.expiry),
      number: this.typed.remember('document_number', d.number, { document_number: d.number }),
      issuer: this.writeCountries('country', d.issuer ? [d.issuer] : []),
    }
  }

  /** Drops rows that nobody filled in, so that the rows are those that are sent. */
  tidy() {
    const keep = <T>(all: T[], has: (one: T) => unknown) => (all.some(has) ? all.filter(has) : all.slice(0, 1))
    this.names = keep(this.names, writeName)
    this.births = keep(this.births, this.hasBirth)
    this.documents = this.documents.filter(this.hasNumber)
    this.objects = this.objects.filter((o) => o.value.trim())
  }

  private hasBirth = (b: ReturnType<typeof makeBirth>) => !this.typed.isEmpty('birth', b.date) || b.place.trim() !== ''
  private hasNumber = (d: ReturnType<typeof makeDocument>) => !this.typed.isEmpty('document_number', d.number)

  /** Has the node read the typed dates, countries and numbers. It returns false when one of them was refused. */
  async readTyped(): Promise<boolean> {
    this.tidy()
    if (!(await this.typed.read(this.sending, () => this.listTyped()))) return false
    this.tidy() // A row that says "néant" is empty too.
    for (const one of this.documents) this.typed.moveLabel(one)
    return true
  }

  private listTyped(): TypedField[] {
    return [
      ...this.births.map((b, i): TypedField => ({ pointer: `/births/${i}/date`, kind: 'birth', text: b.date })),
      { pointer: '/nationalities', kind: 'countries', text: this.nationalities },
      ...this.documents.flatMap((d, i): TypedField[] => [
        { pointer: `/documents/${i}/number`, kind: 'document_number', text: d.number },
        { pointer: `/documents/${i}/issuer`, kind: 'country', text: d.issuer },
        { pointer: `/documents/${i}/expiry`, kind: 'future_date', text: d.expiry },
      ]),
      { pointer: '/issued', kind: 'past_day', text: this.issued },
      { pointer: '/review_by', kind: 'future_day', text: this.review },
      { pointer: '/expires_at', kind: 'future_day', text: this.expires },
      { pointer: '/releasable_to', kind: 'countries', text: this.moreCountries },
    ]
  }

  /** The days of the review and of the end as YYYY-MM-DD, or '' until they are read. */
  get reviewDay() {
    return this.typed.get('future_day', this.review).date ?? ''
  }

  get lastDay() {
    return this.typed.get('future_day', this.expires).date ?? ''
  }

  /** What is sent, once the typed fields are read. */
  get input(): Input {
    const { typed, from } = this
    const has = (o: object, ...fields: string[]) => fields.some((f) => (o as Record<string, string>)[f]?.trim())
    const set = <T extends object>(o: T) => Object.fromEntries(Object.entries(o).filter(([, v]) => v !== '' && v !== undefined)) as T
    return {
      category: this.category as Input['category'], action: this.action as Input['action'],
      names: this.names.filter(writeName).map((n) => set({ ...n, isInParts: undefined, full: writeName(n) })),
      births: this.births.filter(this.hasBirth).map((b) => {
        const read = typed.get('birth', b.date).birth
        return set({ date: read?.date ?? '', to: read?.to, place: b.place.trim() || read?.place })
      }),
      nationalities: typed.get('countries', this.nationalities).countries ?? [],
      documents: this.documents.filter(this.hasNumber).map((d) => set({
        type: d.type, status: d.status as Schemas['Document']['status'],
        number: typed.get('document_number', d.number).document_number ?? '',
        issuer: typed.get('country', d.issuer).countries?.[0], expiry: typed.get('future_date', d.expiry).date,
      })),
      objects: this.objects.map(({ kind, value }) => ({ kind, value: value.trim() })).filter((o) => o.value),
      facts: this.facts, assessments: this.assessments, legal_basis: this.basis, offence: this.offence, case_reference: this.reference,
      issued: instant(typed.get('past_day', this.issued).date ?? '', from?.issued),
      review_by: instant(this.reviewDay, from?.review_by), expires_at: through(this.lastDay, from?.expires_at),
      releasable_to: [...new Set([...this.releasable, ...(typed.get('countries', this.moreCountries).countries ?? [])])],
      caveats: lines(this.caveats), specimen: this.specimen,
      ...(has(this, 'father', 'mother') && { parents: set({ father: this.father.trim(), mother: this.mother.trim() }) }),
      // An absent detail stays as it is stored, so one that was emptied is sent.
      ...Object.fromEntries(descriptionKeys.map((key) => [key, this.description[key].trim()] as const).filter(([, text]) => text || from)),
      ...(this.warnings.length && { warnings: [...this.warnings] }),
      ...(this.contact.trim() && { contact: this.contact.trim() }),
      ...(this.sex && { sex: this.sex as Schemas['Sex'] }),
      ...(this.samePersonAs && { same_person_as: this.samePersonAs }),
      ...(this.distinct.length && { distinct_from: $state.snapshot(this.distinct) }),
      ...(this.reason.trim() && { reason: this.reason.trim() }), ...(this.assessment.trim() && { extension_assessment: this.assessment.trim() }),
    }
  }
}
