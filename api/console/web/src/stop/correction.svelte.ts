import { readDate } from '../lib/dates'
import { answer, api, date, Refused, type Schemas } from '../shell/kit'
import { t } from './words'

type Traveller = Schemas['Traveller']

/** How long a correction with a photo may take, in milliseconds. */
const timeout = 90_000

function writeFields(person: Traveller) {
  const documents = (person.documents ?? []).map(({ number, issuer = '' }) => ({ number, issuer }))
  return {
    names: person.names?.length ? [...person.names] : [''],
    birth: date(person.birth ?? ''),
    place: person.birth_place ?? '',
    sex: (person.sex ?? '') as Schemas['Sex'] | '',
    nationality: person.nationality ?? '',
    father: person.parents?.father ?? '',
    mother: person.parents?.mother ?? '',
    fromDocument: person.from_document ?? [],
    documents: documents.length ? documents : [{ number: '', issuer: '' }],
  }
}
export type Fields = ReturnType<typeof writeFields>

/** Reads a day, a month or a year. It returns '' for anything else. */
export function readBirth(text: string): string {
  const typed = text.trim()
  return readDate(typed, false) || readDate(`1/${typed}`, false).slice(0, 7) || readDate(`1/1/${typed}`, false).slice(0, 4)
}

/** Converts what was typed. A country that is not valid is passed on for the node to refuse. */
export function readFields(typed: Fields): Traveller {
  const trim = (text: string) => text.trim() || undefined
  const documents = typed.documents.filter((d) => trim(d.number))
  const parents = { father: trim(typed.father), mother: trim(typed.mother) }
  return {
    names: typed.names.flatMap((name) => trim(name) ?? []),
    birth: readBirth(typed.birth) || undefined,
    birth_place: trim(typed.place),
    sex: typed.sex || undefined,
    nationality: trim(typed.nationality.toUpperCase()),
    parents: parents.father || parents.mother ? parents : undefined,
    from_document: typed.fromDocument.length ? typed.fromDocument : undefined,
    documents: documents.map((d) => ({ number: d.number.trim(), issuer: trim(d.issuer.toUpperCase()) })),
  }
}

function explainFailure(e: unknown) {
  if (!(e instanceof Refused)) return e
  if (e.problem.code === 'bad_transition') return t('traveller.erased')
  if (e.problem.code === 'revision_conflict') return t('wrong.changed')
  const field = e.problem.errors?.[0]?.pointer?.split('/').pop()
  if (field === 'birth') return t('correct.birth')
  return field === 'nationality' || field === 'issuer' ? t('correct.country') : e
}

/** The second line's correction of a traveller. It outlives the lock. */
export class CorrectionForm {
  /** Null while the form is closed. */
  typed = $state<Fields | null>(null)
  busy = $state(false)
  problem = $state.raw<unknown>(null)
  /** Counts the saved corrections, after each of which the traveller is read again. */
  saves = $state(0)

  open(person: Traveller = {}) {
    this.typed = writeFields(person)
    this.problem = null
  }

  /** Reports whether the node took the correction. */
  async save(id: string, traveller: Traveller, error?: Omit<Schemas['CorrectionInput'], 'traveller'>): Promise<boolean> {
    if (this.busy) return false
    this.busy = true
    this.problem = null
    try {
      await answer(api.PUT('/v1/adjudications/{adjudication}/attachment/correction', {
        params: { path: { adjudication: id } }, body: { traveller, ...error }, signal: AbortSignal.timeout(timeout),
      }))
      this.saves++
    } catch (e) {
      this.problem = explainFailure(e)
    }
    this.busy = false
    return !this.problem
  }
}
