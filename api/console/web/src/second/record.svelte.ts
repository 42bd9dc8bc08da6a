import { type Answer, answer, api, type Schemas } from '../api'
import type { Photo } from '../photo'
import { session } from '../session.svelte'
import { surely } from '../surely'
import { VerdictForm } from '../verdict.svelte'

const day = 24 * 3600 * 1000

/** Days ahead as a date field wants it. */
export const ahead = (days: number) => new Date(Date.now() + days * day).toISOString().slice(0, 10)

/** What is typed to have a traveller remembered as another person, or forgotten again. */
class ClearanceForm {
  open = $state(false)
  /** One document number a line. */
  documents = $state('')
  until = $state(ahead(90))
  misused = $state(false)
  reason = $state('')
  busy = $state(false)
  problem = $state.raw<unknown>(null)

  get numbers() {
    return this.documents.split(/[\n,;]/).map((n) => n.trim()).filter(Boolean)
  }

  /** Fills in the numbers that came with the referral. They are needed after the decision, which erases them at the node. */
  propose(numbers: string[]) {
    this.documents ||= [...new Set(numbers)].join('\n')
  }

  async write(send: (key: string, signal: AbortSignal) => Promise<Answer<unknown>>) {
    if (this.busy) return false
    this.busy = true
    this.problem = null
    try {
      await surely(send)
      this.open = false
      this.documents = this.reason = ''
      return true
    } catch (e) {
      this.problem = e
      return false
    } finally {
      this.busy = false
    }
  }
}

const remember = (id: string, body: Schemas['ClearanceInput'], key: string, signal: AbortSignal) =>
  api.POST('/v1/adjudications/{adjudication}/clearance', { params: { path: { adjudication: id }, header: { 'Idempotency-Key': key } }, body, signal })
const forget = (id: string, body: Schemas['ClearanceWithdrawal'], key: string, signal: AbortSignal) =>
  api.POST('/v1/adjudications/{adjudication}/clearance/withdraw', { params: { path: { adjudication: id }, header: { 'Idempotency-Key': key } }, body, signal })

/** One record of the queue, with what is typed about it. It outlives the lock. */
export class Opened {
  record = $state.raw<Schemas['Adjudication'] | null>(null)
  entry = $state.raw<Schemas['Entry'] | null>(null)
  problem = $state.raw<unknown>(null)
  /** The traveller at the desk, for the eye alone: the photo is sent nowhere. */
  photo = $state.raw<Photo | null>(null)
  /** What followed the hit, chosen and not saved yet. */
  measure = $state<Schemas['Measure'] | ''>('')
  clearance = new ClearanceForm()
  verdict: VerdictForm

  constructor(readonly id: string) {
    this.verdict = new VerdictForm((body, key, signal) =>
      api.POST('/v1/adjudications/{adjudication}/verdicts', { params: { path: { adjudication: id }, header: { 'Idempotency-Key': key } }, body, signal }))
  }

  /** Reads the record, and its entry as it is now: it may have been withdrawn since. */
  async read() {
    this.problem = null
    try {
      this.record = await answer(api.GET('/v1/adjudications/{adjudication}', { params: { path: { adjudication: this.id } } }))
      if (session.may('entries.read') && !this.record.document)
        this.entry = await answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: this.record.entry_id }, query: { consistency: 'local' } } }))
    } catch (e) {
      this.problem = e
    }
  }

  async clear() {
    const { numbers: documents, until, misused: misused_identity, reason } = this.clearance
    const body = { documents, until: `${until}T23:59:59Z`, misused_identity, reason: reason.trim() }
    if (await this.clearance.write((key, signal) => remember(this.id, body, key, signal))) await this.read()
  }

  async forget() {
    const body = { reason: this.clearance.reason.trim() }
    if (await this.clearance.write((key, signal) => forget(this.id, body, key, signal))) await this.read()
  }

  /** Takes a photo once it is made, unless another record is open by then. */
  async take(photo: Promise<Photo>) {
    const made = await photo
    if (last === this) this.show(made)
    else URL.revokeObjectURL(made.url)
  }

  show(photo: Photo | null) {
    if (this.photo) URL.revokeObjectURL(this.photo.url)
    this.photo = photo
  }
}

let last: Opened | null = null

/** The record with that id; what was typed about the last one is kept until another is opened. */
export function opened(id: string): Opened {
  if (last?.id !== id) {
    last?.show(null)
    last = new Opened(id)
  }
  return last
}
// A traveller's numbers outlive the lock, but not the visit to their record.
addEventListener('hashchange', () => {
  if (last) last.clearance.documents = ''
})
session.onwipe.add(() => {
  last?.show(null)
  last = null
})
