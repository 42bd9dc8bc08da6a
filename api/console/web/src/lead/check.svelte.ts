import { session } from '../account/session.svelte'
import type { Schemas } from '../lib/api'
import { createVerdicts, leaveForms, listReferable, type Searched } from '../referral/referral'
import { referrals } from '../referral/referrals.svelte'
import { isDismissal, readStage, type Standing } from '../referral/standing'
import { readOutcome } from './outcome'
import type { VerdictForm } from './verdict.svelte'

/**
 * What a check needs from the officer now, which decides the main button:
 * - choosing: a verdict is chosen, and is to be saved
 * - open: a lead has no verdict, and is to be referred
 * - saving: a verdict is on its way
 * - asking: the traveller is to be asked something
 * - comparing: the second line waits for this officer's confirmation
 * - done: nothing, so the next traveller may come
 */
export type Stage = 'choosing' | 'open' | 'saving' | 'asking' | 'comparing' | 'done'

/** Names the stop of somebody who waits. */
export const nameStop = (referral: Schemas['OpenReferral']) => referral.ticket ?? referral.searched_at

/** One traveller's lead and what has become of it, at the desk or in a manifest. Banner and main button are read from here alone. */
export class Check {
  /** What is said of each candidate and reported document, by the id of its entry or report. */
  readonly verdicts: Record<string, VerdictForm>
  readonly forms: VerdictForm[]
  /** How many searches in a row had a photo of the traveller and still asked for one. */
  failedPhotos = 0
  /** Whether the search had a poor photo, or lacked the one that was expected. */
  isFaceUnchecked = false
  /** Whether nobody was found, but the face is still to be checked. */
  needsRetake = false

  constructor(readonly lead: Schemas['Lead'], searched: Searched) {
    this.verdicts = createVerdicts(lead, searched)
    this.forms = Object.values(this.verdicts)
  }

  get stage(): Stage {
    // A verdict that was only chosen no longer matters once the second line has decided.
    const isChosen = (form: VerdictForm) => form.verdict && form.verdict !== 'possible' && !form.sending
    if (this.forms.some((form) => isChosen(form) && (form.answer?.status ?? 'possible') === 'possible')) return 'choosing'
    if (this.undecided.length) return 'open'
    if (this.forms.some((form) => form.sending)) return 'saving'
    if (this.hasOpenQuestion) return 'asking'
    return this.forms.some(({ answer }) => answer?.awaits && !answer.instruction?.has_dissent) ? 'comparing' : 'done'
  }

  /** Whether the search ended in a question. */
  get hasOpenQuestion() {
    return this.lead.outcome === 'need_more' || this.needsRetake
  }

  /** The verdicts that are still to be given on the candidates who pass the threshold, and on reported documents. */
  get undecided() {
    const ids = session.may('verdicts.give') ? listReferable(this.lead) : []
    return ids.flatMap((id) => this.verdicts[id] ?? []).filter((form) => !form.treated && !form.sending)
  }

  /** The ticket under which the traveller waits for the second line. */
  get ticket() {
    const waiting = this.forms.filter((form) => form.status === 'possible')
    return waiting.map((form) => form.record?.stop?.ticket ?? form.joined?.ticket).find(Boolean)
  }

  /** The lead without the candidates and documents that were ruled out. */
  get remaining(): Schemas['Lead'] {
    const { lead } = this
    const stands = (id: string) => !isDismissal(this.verdicts[id]?.status ?? '')
    const documents = lead.documents?.filter((found) => stands(found.report_id))
    return { ...lead, candidates: lead.candidates.filter((candidate) => stands(candidate.entry_id)), documents }
  }

  /** What the officer is told while there is no order. */
  get outcome() {
    return readOutcome(this.remaining, this.isFaceUnchecked)
  }

  /** The record that says what to do with the traveller. Nobody is told to go on while anything about the traveller is open. */
  get order(): Standing | undefined {
    const { forms, verdicts } = this
    const answers = forms.flatMap((form) => form.answer ?? [])
    const stops = forms.flatMap((form) => form.record?.stop ?? [])
    const stop = stops.find((one) => one.at_post) ?? stops[0]
    const leadingForm = stop && forms.find((form) => form.record?.id === stop.record_id)
    const elsewhere = referrals.items?.find((r) => r.id === stop?.record_id && readStage(r) !== 'possible')
    const keeping = answers.find((a) => a.status === 'confirmed' || a.status === 'possible')
    const chosen = stop ? (leadingForm ? leadingForm.answer : elsewhere) : (keeping ?? answers[0])
    const treated = Object.keys(verdicts).filter((id) => verdicts[id]?.treated)
    const open = [...listReferable(this.lead), ...treated].filter((id) => (verdicts[id]?.status ?? 'possible') === 'possible')
    if (!chosen) return answers.find((a) => a.receipt) ?? (open.length ? undefined : this.ownDismissal)
    const isBesideStop = (id: string) => !stop?.leads.some((one) => one.entry_id === id)
    return isDismissal(chosen.status) && open.some(isBesideStop) ? undefined : chosen
  }

  /** The officer's own dismissal, if the lead called for a referral and leaves nothing for the supervisor. */
  private get ownDismissal(): Standing | undefined {
    const dismissed = this.forms.filter((form) => form.record && isDismissal(form.status ?? ''))
    const form = dismissed.find((one) => one.status === 'inconclusive') ?? dismissed[0]
    if (!form || this.lead.outcome !== 'refer' || this.outcome === 'fetch_supervisor') return undefined
    return { ...form.record!, status: form.status! }
  }

  /** The waiting referrals that may be this traveller's. */
  get earlier() {
    const hasLeft = (id: string) => referrals.items?.find((r) => r.id === id)?.stop?.at_post === false
    const isUndecided = (entry: string) => this.undecided.some((form) => form.subject?.entry_id === entry)
    return this.lead.open_referrals?.filter((r) => isUndecided(r.entry_id) && !hasLeft(r.id)) ?? []
  }

  /** Follows the records of this traveller's earlier stop, in place of making new ones. */
  joinStop(stop: string) {
    for (const referral of this.earlier.filter((r) => nameStop(r) === stop)) {
      this.verdicts[referral.entry_id]!.join(referral)
      referrals.adoptRecord(referral.id)
    }
    referrals.start()
  }

  /** Goes on past the check. The supervisor is told of each lead that got no verdict, unless a newer check has it too. */
  leave(newer?: Check) {
    leaveForms(this.forms, newer?.lead.outcome === 'refer' ? listReferable(newer.lead) : [])
  }
}
