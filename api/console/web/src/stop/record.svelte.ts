import { untrack } from 'svelte'
import type { Photo } from '../camera/photo'
import { VerdictForm } from '../lead/verdict.svelte'
import { surely } from '../lib/surely'
import { readEnding, readFacts } from '../referral/facts'
import { type Answer, answer, api, Refused, type Schemas, session, withTimeout } from '../shell/kit'
import { unsavedWork } from '../shell/upgrade.svelte'
import { CorrectionForm } from './correction.svelte'
import { type Choice, FollowUpForm } from './followup.svelte'
import { needsReopening } from './offers'
import { queue } from './queue.svelte'
import { t } from './words'

/** How long a record and its entry may take to come, in milliseconds. */
const readTimeout = 20_000
const day = 24 * 3600 * 1000

/** Days ahead as a date field wants it. */
export function ahead(days: number): string {
  return new Date(untrack(() => session.nodeNow) + days * day).toISOString().slice(0, 10)
}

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

const address = (id: string, key: string) => ({ path: { adjudication: id }, header: { 'Idempotency-Key': key } })
const remember = (id: string, body: Schemas['ClearanceInput'], key: string, signal: AbortSignal) =>
  api.POST('/v1/adjudications/{adjudication}/clearance', { params: address(id, key), body, signal })
const forget = (id: string, body: Schemas['ClearanceWithdrawal'], key: string, signal: AbortSignal) =>
  api.POST('/v1/adjudications/{adjudication}/clearance/withdraw', { params: address(id, key), body, signal })
const decide = (id: string, body: Schemas['DecisionInput'], key: string, signal: AbortSignal) =>
  api.POST('/v1/adjudications/{adjudication}/verdicts', { params: address(id, key), body, signal })

/** A verdict that is sent only if the entry is still what its author saw. A hit is opened again before it is denied. */
class CheckedVerdict extends VerdictForm {
  constructor(private readonly one: Opened) {
    super((body, key, signal) => decide(one.id, { ...body, revision: this.revision }, key, signal), () => void one.read())
  }

  override async give(didNotCome?: true) {
    if (this.sending) return
    this.revision = this.one.seenRevision
    if (this.verdict === 'possible' || this.grounds.length || didNotCome) {
      this.sending = true
      const isReady = await this.prepare()
      this.sending = false
      if (!isReady) return
    }
    const { resets } = this.one
    await super.give(didNotCome)
    // The news that this verdict is void may have overtaken its answer.
    if (this.one.resets !== resets) this.taken = null
    if (!this.problem) this.one.isHalfDenied = false
    else if (this.one.isHalfDenied) await this.one.read()
  }

  /** Reports whether the record now takes the chosen verdict. */
  private async prepare(): Promise<boolean> {
    const holds = await this.one.recheck()
    this.problem = this.one.problem
    if (!holds) return false
    const mustReopen = this.verdict === 'not_same_person' && this.one.record && needsReopening(this.one.record)
    return !mustReopen || this.reopen()
  }

  private async reopen(): Promise<boolean> {
    const { verdict, grounds } = this
    try {
      const { status } = await surely((key, signal) => decide(this.one.id, { verdict: 'possible', revision: this.revision }, key, signal))
      this.one.isHalfDenied = status === 'possible'
      this.problem = this.one.isHalfDenied ? null : t('deny.closed')
    } catch (e) {
      this.problem = e
    }
    // A reading in between may have emptied the form.
    this.verdict = verdict
    this.grounds = grounds
    return !this.problem
  }
}

export type Tab = 'warrants' | 'papers' | 'history'
export type RareAct = 'split' | 'join' | 'free' | 'wrong' | 'absent'

/** One record of the queue, with what is typed about it. It outlives the lock. */
export class Opened {
  record = $state.raw<Schemas['Adjudication'] | null>(null)
  entry = $state.raw<Schemas['Entry'] | null>(null)
  problem = $state.raw<unknown>(null)
  /** The traveller at the desk, whose photo is sent only when somebody adds it to the record. */
  photo = $state.raw<Photo | null>(null)
  /** The evidence with the attached papers, once those are read. */
  attachedEvidence = $state.raw<Schemas['PersonEvidence'][]>()
  /** The warnings that follow from the traveller's papers. */
  attachedWarnings = $state.raw<Schemas['StopWarning'][]>()
  followUp: FollowUpForm = new FollowUpForm(this)
  clearance = new ClearanceForm()
  correction = new CorrectionForm()
  verdict: VerdictForm = new CheckedVerdict(this)
  /** The tab that the reader has chosen. */
  tab = $state<Tab>()
  /** The act of the menu whose form is open. */
  act = $state<RareAct>()
  /** The hit was opened again in order to deny it, and the node has not taken that verdict. */
  isHalfDenied = $state(false)
  /** The verdict that is on its way comes from a review, and has no form. */
  isReviewing = $state(false)
  /** The version of the entry that the person has looked at. */
  private seen = $state<string>()
  seenRevision: number | undefined
  /** Counts how often the verdict's form was emptied for a new comparison. */
  resets = 0
  private reading = Promise.resolve()

  constructor(readonly id: string) {}

  private get version() {
    const { revision, unknown } = readFacts(this.record) ?? {}
    return JSON.stringify([this.record?.entry_id, this.entry?.revision, revision, unknown, this.record?.document])
  }

  get evidence() {
    return this.attachedEvidence ?? this.record?.view?.evidence
  }

  /** Whether the entry has changed while this record was open. */
  get mustLookAgain() {
    return !readEnding(this.record) && this.seen !== undefined && this.seen !== this.version
  }

  /** Closes the form of any act, since the page has one at a time. */
  closeActs() {
    this.act = undefined
    this.clearance.open = this.isHalfDenied = false
    this.followUp.measure = this.followUp.doubted = ''
    this.followUp.problem = this.verdict.problem = this.correction.problem = null
    if (!this.verdict.sending) this.verdict.verdict = ''
  }

  openAct(act: RareAct) {
    this.closeActs()
    this.act = act
  }

  chooseMeasure(choice: Choice) {
    this.closeActs()
    if (this.record) this.followUp.choose(choice, this.record)
  }

  chooseVerdict(verdict: Schemas['Verdict']) {
    if (this.verdict.sending) return
    this.verdict.choose(verdict) // This drops the reason that was given for a confirmation.
    this.closeActs()
    this.verdict.verdict = verdict
    if (verdict === 'possible') this.verdict.grounds = []
  }

  /** Agrees with a dismissal, or opens it again, without a form. */
  async review(verdict: Schemas['Verdict'], grounds: Schemas['Ground'][], didNotCome?: true) {
    if (this.verdict.sending) return
    this.chooseVerdict(verdict)
    this.verdict.grounds = grounds
    this.verdict.note = ''
    this.isReviewing = true
    await this.verdict.give(didNotCome)
    this.isReviewing = false
    this.verdict.verdict = ''
  }

  acknowledge() {
    this.seen = this.version
    this.seenRevision = this.entry?.revision ?? readFacts(this.record)?.revision
  }

  /** Reads the record and its entry as they are now. Readings take turns, so that an old answer never replaces a newer one. */
  read() {
    return (this.reading = this.reading.then(() => this.load()))
  }

  /** Reads again before a verdict or a measure, and reports whether the entry is known to be as the person saw it. */
  async recheck(): Promise<boolean> {
    const ended = readEnding(this.record)
    await this.read()
    return !this.problem && !this.mustLookAgain && readEnding(this.record) === ended
  }

  private async load() {
    const wasEnded = readEnding(this.record)
    const [signal, reader] = [withTimeout(new AbortController().signal, readTimeout), session.me?.id]
    try {
      const record = await answer(api.GET('/v1/adjudications/{adjudication}', { params: { path: { adjudication: this.id } }, signal }))
      if (queue.records && session.me?.id === reader) queue.take([record])
      this.dropVoidVerdict(record)
      if (readEnding(record)) this.record = record // The order that follows an ending does not wait for the entry.
      this.entry = await this.readEntry(record, signal)
      this.record = record
      this.verdict.hasPhoto = Boolean(record.view?.photos?.length)
      this.problem = null
      if (wasEnded && this.verdict.verdict === 'confirmed') this.verdict.verdict = ''
      if (this.seen === undefined || wasEnded) this.acknowledge()
    } catch (e) {
      if (e instanceof Refused && e.problem.code === 'unauthenticated') void session.look()
      this.problem = e
    }
  }

  /** Empties the form when the node asks for a new comparison or an officer dissents, so that no verdict is sent again. */
  private dropVoidVerdict(next: Schemas['Adjudication']) {
    const countVoid = (a: Schemas['Adjudication'] | null) => a?.steps.filter((step) => step.void || step.dissents).length
    const isAskedAgain = next.instruction?.order === 'compare_again' && this.record?.instruction?.order !== 'compare_again'
    if (!isAskedAgain && countVoid(next) === countVoid(this.record)) return
    this.resets++
    this.verdict.taken = null
    this.verdict.verdict = ''
    this.verdict.grounds = []
  }

  /** Returns null for an entry that is gone or that the reader may not open. An unchanged entry is read, and audited, once. */
  private async readEntry(record: Schemas['Adjudication'], signal: AbortSignal) {
    const { entry_id, document } = record
    const now = readFacts(record)
    if (document || now?.unknown || !session.may('entries.read')) return null
    if (this.entry?.id === entry_id && this.entry.revision === now?.revision) return this.entry
    try {
      const params = { path: { entry: entry_id }, query: { consistency: 'local' as const } }
      return await answer(api.GET('/v1/entries/{entry}', { params, signal }))
    } catch (e) {
      if (e instanceof Refused && [403, 404, 410].includes(e.problem.status)) return null
      throw e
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
unsavedWork.push(() => Boolean(last?.photo || last?.verdict.verdict || last?.followUp.measure))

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
  if (!last) return
  last.clearance.documents = ''
  last.correction.typed = null
})
session.onwipe.add(() => {
  last?.show(null)
  last = null
})
