import { ArrowRight, CircleQuestionMark, Equal, EqualNot } from 'lucide'
import type { Answer, Schemas } from '../lib/api'
import { surely } from '../lib/surely'
import { t } from '../lib/words.svelte'
import { acknowledge } from '../referral/acknowledged.svelte'
import { readEnding, readFacts } from '../referral/facts'
import { referrals } from '../referral/referrals.svelte'
import { findOverride, isDismissal, readStage, type Standing } from '../referral/standing'

type Verdict = Schemas['Verdict']

/** In the order of their keys, Alt+1 to Alt+4. */
export const verdicts = ['possible', 'confirmed', 'not_same_person', 'inconclusive'] as const
export const verdictIcons = { possible: ArrowRight, confirmed: Equal, not_same_person: EqualNot, inconclusive: CircleQuestionMark }
const grounds = ['face_compared', 'document_examined', 'interview', 'fingerprints', 'owner_consulted'] as const

/** Words a verdict on a person, or on a reported document. */
export const nameVerdict = (verdict: Verdict, onDocument = false) =>
  t(onDocument && (verdict === 'confirmed' || verdict === 'not_same_person') ? `verdict.document.${verdict}` : `verdict.${verdict}`)

type Send = (said: Schemas['DecisionInput'], key: string, signal: AbortSignal) => Promise<Answer<Schemas['VerdictTaken']>>

/** What somebody says of one candidate, and what the node made of it. It outlives the lock. */
export class VerdictForm {
  verdict = $state<Verdict | ''>('')
  grounds = $state<Schemas['Ground'][]>([])
  note = $state('')
  /** Whether the entry has a photo. Without one, no face can have been compared. */
  hasPhoto = $state(false)
  /** What whoever confirms is asked, if the face or the birth differs. The answer is the note. */
  question = $state.raw<Schemas['Advice']>()
  /** Whether the second line alone decides, as on a cleared document that comes with the listed face. */
  refersOnly = false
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
  /** What a form of the first line is about. Only such a form follows its record. */
  subject: Pick<Standing, 'entry_id' | 'document'> | null = null
  /** The revision of the entry that is on the screen beside the form. */
  revision: number | undefined
  /** The record of an earlier search of this traveller, which the form follows in place of making another. */
  joined = $state.raw<Schemas['OpenReferral'] | null>(null)
  /** The forms of the same person's other warrants. They share this form's card and its verdict. */
  linked: VerdictForm[] = []
  /** The form's record, if the node has opened it for a verdict on a linked form. */
  private sharedId = $state<string>()
  /** The other forms of the lead. If one has joined an earlier stop, this form's verdict goes to that stop too. */
  siblings: VerdictForm[] = []
  /** Called when the form has joined a record, or left it. */
  onjoin?: () => void
  /** Called before a verdict is sent. */
  onsend?: (verdict: Verdict) => void
  /** Called when a verdict has been taken or refused. */
  onsettled?: () => void
  /** The referrals as they were known when the last verdict was taken. Its answer is newer than they are. */
  private outdated = $state.raw<Schemas['Referral'][]>()

  constructor(private readonly send: Send, readonly ontaken?: (taken: Schemas['VerdictTaken']) => void) {}

  get offeredGrounds() {
    return grounds.filter((ground) => this.hasPhoto || ground !== 'face_compared')
  }

  /** The latest that the node has said of the form's record and its entry. */
  get record(): Standing | undefined {
    const { last, subject } = this
    if (!subject) return undefined
    const listed = referrals.items?.find((r) => r.id === ((last ?? this.joined)?.id ?? this.sharedId))
    if (!last || (listed && (readEnding(listed) || (referrals.items !== this.outdated && !readEnding(last))))) return listed
    return { ...subject, ...last, awaits: Boolean(last.awaits) }
  }

  /** Whether the record's entry is no longer the one beside the form. */
  get isOutdated() {
    const revision = readFacts(this.record)?.revision
    if (!revision) return false
    return revision !== this.revision || this.record?.entry_id !== this.subject?.entry_id
  }

  /** What came of the record, unless it is the officer's own dismissal: a decision, an order, or a request to confirm. */
  get answer(): Standing | undefined {
    const { record, said } = this
    if (!record) return undefined
    if (findOverride(record)) return record
    if (record.status === 'possible' && this.isOutdated) return record.receipt ? record : undefined
    const concernsOfficer = said === 'possible' || record.receipt || record.instruction?.has_dissent
    if (record.status === 'possible') return record.awaits && concernsOfficer ? record : undefined
    return isDismissal(said) && readStage(record) === said ? undefined : record
  }

  /** Whether the node has a verdict, or a record of this traveller already. */
  get treated() {
    return Boolean(this.said || this.joined)
  }

  /** How the record stands as far as this device knows; undefined before a verdict. */
  get status(): Verdict | undefined {
    if (this.answer) return this.answer.status
    // An edge post without its copies calls every verdict that it keeps possible. A dismissal is still acted on at once.
    const latest = this.record ?? this.last
    if (this.last?.kept && latest?.instruction?.state === 'dismissed' && this.said) return this.said
    return latest?.status ?? (this.joined || this.sharedId ? 'possible' : undefined)
  }

  /** Follows the record of an earlier search, or none. */
  join(referral: Schemas['OpenReferral'] | null) {
    this.joined = referral
    this.verdict = ''
    this.onjoin?.()
  }

  /** Passing a candidate on needs no ground; any other verdict rests on something. */
  choose(verdict: Verdict) {
    if (this.question && this.verdict === 'confirmed' && verdict !== 'confirmed') this.note = ''
    this.verdict = verdict
    this.lacking = false
    this.problem = null
  }

  /** Those of the others on whom nothing was said. */
  get open() {
    return this.others.filter((o) => !o.taken && !o.sending && !o.joined && !o.refersOnly)
  }

  /** Follows the record after a verdict. What the officer has just said needs no notice. */
  private followRecord() {
    this.outdated = referrals.items
    const { record, status } = this
    if (!record || !status) return
    if (!this.answer || record.instruction?.has_dissent) acknowledge({ ...record, status })
    referrals.start()
  }

  /** Lets a verdict on a linked form count here. The node shares any verdict but a dismissal by itself. */
  private follow({ verdict, grounds = [] }: Schemas['DecisionInput'], taken: Schemas['VerdictTaken']) {
    const lead = taken.stop?.leads.filter((one) => one.entry_id === this.subject?.entry_id).at(-1)
    if (this.sending) return
    if (isDismissal(verdict) && (lead?.status ?? 'possible') === 'possible') {
      if (isDismissal(this.said)) return
      this.choose(verdict)
      this.grounds = grounds
      void this.give()
    } else if (lead) {
      this.sharedId = lead.id
      this.said = verdict
      this.ontaken?.({ ...taken, attach_token: undefined })
    }
  }

  /** Sends the chosen verdict. That a passenger did not come needs no ground. */
  async give(didNotCome?: true) {
    const { verdict } = this
    this.lacking = verdict !== 'possible' && !this.grounds.length && !didNotCome
    if (!verdict || this.lacking || this.sending) return
    const said = { verdict, grounds: $state.snapshot(this.grounds), note: this.note.trim() || undefined, did_not_come: didNotCome }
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
      this.onsend?.(verdict)
      this.taken = this.last = await surely((key, signal) => this.send(said, key, signal))
      this.said = verdict
      this.followRecord()
      this.verdict = this.note = ''
      this.grounds = []
      this.them = false
      this.ontaken?.(this.taken)
      for (const other of this.linked) other.follow(said, this.taken)
    } catch (e) {
      this.problem = e
    }
    this.sending = false
    this.onsettled?.()
  }
}
