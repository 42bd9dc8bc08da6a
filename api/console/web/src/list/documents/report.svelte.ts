import { date, type Schemas, Sending, session } from '../../office/kit'
import { warnBeforeUnload } from '../../office/parts/unsaved'
import { type TypedField, TypedValues } from '../../office/typed'
import { ahead, through } from '../../person/form/draft.svelte'

type Input = Schemas['ReportInput']

/** How many years a report is kept unless it says otherwise. */
const years = 10

/** A report of a document as it is typed. */
export class ReportDraft {
  type = $state('passport')
  status = $state('stolen')
  number = $state('')
  numberTo = $state('')
  issuer = $state('')
  reported = $state('')
  keepUntil = $state('')
  reference = $state('')
  readonly typed = new TypedValues()
  readonly sending = new Sending()
  private readonly initial: string

  /** stored is the report to change, or null for a new one. merged holds changes to it that are not saved yet. */
  constructor(readonly stored: Schemas['Report'] | null, readonly merged?: Input) {
    this.fill(stored && ({ ...stored, ...merged } as Schemas['Report']))
    this.initial = this.serialize()
  }

  get isUnsaved() {
    return !!this.merged || this.serialize() !== this.initial
  }

  private serialize() {
    return JSON.stringify([this.input, this.listTyped()])
  }

  private fill(stored: Schemas['Report'] | null) {
    const { typed } = this
    const [reported, keepUntil] = [stored?.reported ?? ahead(0), stored?.keep_until.slice(0, 10) ?? ahead(years)]
    this.reported = typed.remember('past_date', date(reported), { date: reported })
    this.keepUntil = typed.remember('future_day', date(keepUntil), { date: keepUntil })
    if (!stored) return
    this.type = stored.type
    this.status = stored.status
    this.reference = stored.reference
    this.number = typed.remember('document_number', stored.number, { document_number: stored.number })
    this.numberTo = typed.remember('document_number', stored.number_to ?? '', { document_number: stored.number_to })
    this.issuer = typed.remember('country', stored.issuer, { countries: [stored.issuer] })
  }

  listTyped = (): TypedField[] => [
    { pointer: '/number', kind: 'document_number', text: this.number },
    { pointer: '/number_to', kind: 'document_number', text: this.numberTo },
    { pointer: '/issuer', kind: 'country', text: this.issuer },
    { pointer: '/reported', kind: 'past_date', text: this.reported },
    { pointer: '/keep_until', kind: 'future_day', text: this.keepUntil },
  ]

  /** What is sent, once the typed fields are read. */
  get input(): Input {
    const { typed, stored } = this
    return {
      type: this.type as Input['type'],
      status: this.status as Input['status'],
      number: typed.get('document_number', this.number).document_number ?? '',
      number_to: typed.get('document_number', this.numberTo).document_number,
      issuer: typed.get('country', this.issuer).countries?.[0] ?? '',
      reported: typed.get('past_date', this.reported).date ?? '',
      keep_until: through(typed.get('future_day', this.keepUntil).date ?? '', stored?.keep_until),
      reference: this.reference.trim(),
      expiry: stored?.expiry,
      releasable_to: stored?.releasable_to,
      specimen: stored?.specimen ?? false,
    }
  }
}

/** The report that is being typed. It outlasts other screens and the lock, and goes with the person. */
export const editing = $state<{ draft: ReportDraft | null }>({ draft: null })
session.onwipe.add(() => (editing.draft = null))
warnBeforeUnload(() => !!editing.draft?.isUnsaved)
