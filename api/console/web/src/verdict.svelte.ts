import type { Answer, Schemas } from './api'
import { referrals } from './referrals.svelte'
import { surely } from './surely'
import { t } from './words.svelte'

type Verdict = Schemas['Verdict']

/** In the order of their keys, Alt+1 to Alt+4. */
export const verdicts = ['possible', 'confirmed', 'not_same_person', 'inconclusive'] as const
export const grounds = ['face_compared', 'document_examined', 'interview', 'fingerprints', 'owner_consulted'] as const

/** Words a verdict on a person, or on a reported document. */
export const nameVerdict = (verdict: Verdict, onDocument = false) =>
  t(onDocument && (verdict === 'confirmed' || verdict === 'not_same_person') ? `verdict.document.${verdict}` : `verdict.${verdict}`)

type Send = (said: Schemas['DecisionInput'], key: string, signal: AbortSignal) => Promise<Answer<Schemas['VerdictTaken']>>

/** What somebody says of one candidate, and what the node made of it. It outlives the lock. */
export class VerdictForm {
  verdict = $state<Verdict | ''>('')
  grounds = $state<Schemas['Ground'][]>([])
  note = $state('')
  /** No ground was given where one is needed. */
  lacking = $state(false)
  sending = $state(false)
  taken = $state.raw<Schemas['VerdictTaken'] | null>(null)
  /** What was said when it was taken. */
  said = $state<Verdict | ''>('')
  problem = $state.raw<unknown>(null)
  /** The other candidates of the lead, and whether they are ruled out by the same word. */
  others = $state.raw<VerdictForm[]>([])
  them = $state(false)
  /** How far the traveller's photo and data have come after a referral. */
  attachment = $state<'' | 'sending' | 'sent' | 'failed'>('')
  /** The last verdict that was taken. Unlike `taken` it stays while another one is chosen. */
  last = $state.raw<Schemas['VerdictTaken'] | null>(null)
  /** Whether a verdict of this form has passed its candidate on. */
  private referred = $state(false)

  constructor(private readonly send: Send, readonly ontaken?: (taken: Schemas['VerdictTaken']) => void) {}

  /** What came of it since this form passed its candidate on: a decision, or a confirmation that needs a second one. */
  get answer(): Schemas['Referral'] | undefined {
    const isOpen = this.referred && (this.said === 'possible' || this.said === 'confirmed')
    const now = isOpen ? referrals.items?.find((r) => r.id === this.last?.id) : undefined
    return now && (now.status !== 'possible' || (now.awaits && this.said !== 'confirmed')) ? now : undefined
  }

  /** How the record stands as far as this device knows; undefined before a verdict. */
  get status(): Verdict | undefined {
    // The node calls every verdict that it keeps possible, but one that rules a candidate out is acted on at once.
    if (this.last?.kept && !this.last.attach_token && this.said) return this.said
    return this.answer?.status ?? this.last?.status
  }

  /** Passing a candidate on needs no ground; any other verdict rests on something. */
  choose(verdict: Verdict) {
    this.verdict = verdict
    this.lacking = false
    this.problem = null
  }

  /** Those of the others on whom nothing was said. */
  get open() {
    return this.others.filter((o) => !o.taken && !o.sending)
  }

  async give() {
    const { verdict } = this
    this.lacking = verdict !== 'possible' && !this.grounds.length
    if (!verdict || this.lacking || this.sending) return
    const said = { verdict, grounds: $state.snapshot(this.grounds), ...(this.note.trim() && { note: this.note.trim() }) }
    this.sending = true // before the others, which may be told to rule this one out
    this.problem = null
    if (verdict === 'not_same_person' && this.them) {
      for (const o of this.open) {
        o.choose(verdict)
        o.grounds = said.grounds
        void o.give()
      }
    }
    try {
      this.taken = this.last = await surely((key, signal) => this.send(said, key, signal))
      this.said = verdict
      this.referred ||= Boolean(this.taken.attach_token)
      this.verdict = this.note = ''
      this.grounds = []
      this.them = false
      this.ontaken?.(this.taken)
    } catch (e) {
      this.problem = e
    }
    this.sending = false
  }
}
