import type { VerdictForm } from '../lead/verdict.svelte'
import { leaveForms } from '../referral/referral'
import { Refused, type Schemas, session, Unreachable } from '../shell/kit'
import { encodeFile, streamParts } from './stream'
import { createForms, type Traveller } from './travellers'
import { t } from './words'

/** The size of the largest file that the node reads. */
const maxBytes = 8 << 20

/** Gives the reason that counts when none was typed. */
export const usualReason = () => [t('manifest.reason.usual'), session.me?.post].filter(Boolean).join(', ')

/** The manifest that is being screened, and its result. It outlives the lock screen and is never stored. */
class Screening {
  file = $state.raw<File | null>(null)
  reason = $state('')
  dateOrder = $state<'' | 'dmy' | 'mdy'>('')
  running = $state(false)
  /** Why the console did not send the file. */
  obstacle = $state<'' | 'nofile' | 'large' | 'unread'>('')
  problem = $state.raw<unknown>(null)
  /** The answer, with the travellers that have come so far. */
  result = $state.raw<Schemas['ManifestResult'] | null>(null)
  /** When the screening began, in Unix milliseconds. */
  startedAt = $state(0)
  /** The verdict forms of each traveller who has a receipt, by position. */
  private forms: Record<number, Record<string, VerdictForm>> = {}
  private call: AbortController | null = null

  /** How many travellers of the file have no result. */
  get missing() {
    return this.result ? this.result.persons - this.result.travellers.length : 0
  }

  /** The travellers who are to be referred and still lack a verdict. */
  get undecided() {
    return this.result?.travellers.filter((traveller) => traveller.outcome === 'refer' && this.listOpenForms(traveller).length) ?? []
  }

  getForms(traveller: Traveller): Record<string, VerdictForm> {
    return (session.may('verdicts.give') && this.forms[traveller.position]) || {}
  }

  /** Gives a traveller's verdict forms on which nothing is saved yet. */
  listOpenForms(traveller: Traveller) {
    return Object.values(this.getForms(traveller)).filter((form) => !form.said)
  }

  /** Sends the file and collects the result. Travellers that have come stay on the screen when the answer breaks off. */
  async start() {
    const { file } = this
    if (this.running) return
    this.obstacle = !file ? 'nofile' : file.size > maxBytes ? 'large' : ''
    if (!file || this.obstacle) return
    this.forgetResult()
    const call = (this.call = new AbortController())
    this.running = true
    this.startedAt = Date.now()
    try {
      const content = await encodeFile(file).catch(() => '')
      if (content) await this.collect(content, call.signal)
      else this.obstacle = 'unread'
    } catch (e) {
      if (e instanceof Refused && e.problem.code === 'unauthenticated') session.ended()
      if (!call.signal.aborted) this.problem = e
    }
    if (this.call === call) this.running = false
  }

  private async collect(file: string, signal: AbortSignal) {
    const reason = this.reason.trim() || usualReason()
    // Always a border check: any other purpose counts as browsing the list, and a full flight would exhaust that budget.
    const request = { file, purpose: 'border_check', reason, limit: 10, date_order: this.dateOrder || undefined } as const
    for await (const part of streamParts(request, signal)) {
      if (signal.aborted) return
      for (const traveller of part.travellers) if (traveller.receipt) this.forms[traveller.position] = createForms(traveller, reason)
      this.result = { ...part, travellers: [...(this.result?.travellers ?? []), ...part.travellers] }
    }
    if (!this.result) throw new Unreachable()
  }

  /** Stops the searches, and keeps the travellers that have come. */
  stop() {
    this.call?.abort()
    this.call = null
    this.running = false
  }

  private forgetResult() {
    this.stop()
    this.result = this.problem = null
    leaveForms(Object.values(this.forms).flatMap((forms) => Object.values(forms)))
    this.forms = {}
  }

  /** Forgets the file and its travellers. */
  clear() {
    this.forgetResult()
    this.file = null
    this.reason = this.dateOrder = this.obstacle = ''
  }
}

export const screening = new Screening()
session.onwipe.add(() => screening.clear())
