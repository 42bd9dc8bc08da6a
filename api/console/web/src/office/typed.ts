import { SvelteMap } from 'svelte/reactivity'
import { answer, api, country, type Schemas } from '../shell/kit'
import { refuseFields } from './faults'
import type { Sending } from './send.svelte'

type Reading = Schemas['ValueReading']

/** How the node reads each kind of field. A day is a date with day and month, and a country is exactly one. */
const nodeKinds = {
  birth: 'birth', past_date: 'past_date', future_date: 'future_date', past_day: 'past_date', future_day: 'future_date',
  countries: 'countries', country: 'countries', document_number: 'document_number',
} as const
export type TypedKind = keyof typeof nodeKinds

/** A field whose text the node reads. pointer is where the form shows a refusal. */
export type TypedField = { pointer: string; kind: TypedKind; text: string }

const makeKey = (kind: TypedKind, text: string) => `${kind}:${text.trim()}`

function findProblem(kind: TypedKind, { problem, date, countries = [] }: Reading): Schemas['FieldProblem'] | undefined {
  if (kind === 'country' && countries.length > 1) return { code: 'country_several' }
  if (kind.endsWith('_day') && date && date.length < 'YYYY-MM-DD'.length) return { code: 'date_partial' }
  return problem
}

/**
 * The node's readings of what was typed into one form, such as "vers 1980" or "Sénégalaise". Each text is read once, so
 * a form that is sent again makes the same request and keeps its idempotency key.
 */
export class TypedValues {
  private readings = new SvelteMap<string, Reading>()

  /** Returns the reading of a text. It is empty for an empty text, and for one that is not read yet. */
  get(kind: TypedKind, text: string): Reading {
    return this.readings.get(makeKey(kind, text)) ?? {}
  }

  /** Names the countries that a text was read as. */
  nameCountries(kind: 'country' | 'countries', text: string): string {
    return (this.get(kind, text).countries ?? []).map(country).join(', ')
  }

  /** Reports whether a text is empty, or was read as nothing, as "néant" is. */
  isEmpty(kind: TypedKind, text: string): boolean {
    const reading = this.readings.get(makeKey(kind, text))
    return reading ? Object.keys(reading).length === 0 : !text.trim()
  }

  /** Notes which stored value a text stands for and returns the text. A field that nobody changes then keeps its value. */
  remember(kind: TypedKind, text: string, reading: Reading): string {
    if (text) this.readings.set(makeKey(kind, text), reading)
    return text
  }

  /** Has the node read the form's new texts. It returns false when one was refused, which `sending.problem` then says. */
  async read(sending: Sending, listFields: () => TypedField[]): Promise<boolean> {
    // The form can be changed while the node is asked.
    for (;;) {
      const unread = this.listUnread(listFields())
      if (!unread.length) return true
      if (!(await sending.run(unread, (_, signal) => this.ask(unread, signal)))) return false
    }
  }

  /** Moves a read number's label, as in "CNI n° 1751198401238", into the document's type, where it can be seen and changed. */
  moveLabel(paper: { type: string; number: string }) {
    const { document_type, document_number = '' } = this.get('document_number', paper.number)
    if (!document_type) return
    paper.type = document_type
    paper.number = this.remember('document_number', document_number, { document_number })
  }

  /** Reads one text, such as a filter's, and throws its refusal. */
  async readOne(field: TypedField): Promise<Reading> {
    if (this.listUnread([field]).length) await this.ask([field])
    return this.get(field.kind, field.text)
  }

  /** Reads a text before the form is sent. A failure is ignored, because sending the form reads it again and reports it. */
  async readAhead(kind: TypedKind, text: string) {
    await this.readOne({ pointer: '', kind, text }).catch(() => undefined)
  }

  private listUnread(fields: TypedField[]) {
    return fields.filter(({ kind, text }) => text.trim() && !this.readings.has(makeKey(kind, text)))
  }

  private async ask(fields: TypedField[], signal?: AbortSignal) {
    const { values } = await answer(api.POST('/v1/values/read', {
      body: { date_order: 'day_first', values: fields.map(({ kind, text }) => ({ kind: nodeKinds[kind], text })) }, signal,
    }))
    const problems: Schemas['FieldProblem'][] = []
    for (const [i, { pointer, kind, text }] of fields.entries()) {
      const problem = findProblem(kind, values[i]!)
      if (problem) problems.push({ ...problem, pointer })
      else this.remember(kind, text, values[i]!)
    }
    if (problems.length) throw refuseFields(problems)
    return true
  }
}
