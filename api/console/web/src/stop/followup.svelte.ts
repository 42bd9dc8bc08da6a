import { tick } from 'svelte'
import type { Standing } from '../referral/standing'
import { answer, api, lang, Refused, type Schemas, Unreachable } from '../shell/kit'
import { recordMeasure } from './measure'
import { printPage } from './print'
import { t } from './words'

/** Where a screen has its record from. recheck reports whether the entry is still as it was shown. */
type Source = { read(): Promise<void>; recheck?(): Promise<boolean>; problem?: unknown }

/** A measure, an escape, or the handover page without any measure. */
export type Choice = Schemas['Measure'] | 'escaped' | 'print'

const minRecipient = 3

function explainPrinting(e: unknown) {
  if (e instanceof Refused) return e.problem.code === 'not_confirmed' ? t('handover.not_confirmed') : e
  return e instanceof Unreachable ? e : t('handover.failed')
}

/** The measure that followed a hit, and its handover page. A measure stays on record, so it is chosen first and then saved. */
export class FollowUpForm {
  measure = $state<Choice | ''>('')
  /** Whether the measure rests on the word of orderedBy. */
  isOnWord = $state(false)
  orderedBy = $state('')
  /** The measure, by its kind and time, that is about to be marked as an error for a reason. */
  doubted = $state('')
  reason = $state('')
  ownerAgreed = $state(false)
  recipient = $state('')
  /** The recipient of a page that was printed without recording its handover. */
  printedFor = $state<string>()
  language = $state(lang())
  busy = $state(false)
  problem = $state.raw<unknown>(null)
  private printing: AbortController | undefined

  constructor(private readonly source: Source) {}

  /** Whether saving the measure also prints the page. */
  get savesAndPrints() {
    return this.measure === 'handed_over' && this.printedFor !== this.recipient.trim()
  }

  /** Opens the form of a choice, or closes it. */
  choose(choice: Choice | '', record: Standing) {
    this.measure = choice
    this.problem = null
    this.recipient ||= record.view?.held_by ?? ''
  }

  /** Reports whether a page was printed for a handover that could be recorded, and is not. */
  isUnrecorded({ view, instruction }: Standing): boolean {
    return Boolean(this.printedFor && this.printedFor !== view?.held_by && instruction?.measures?.includes('handed_over'))
  }

  async save(record: Standing) {
    const { id, instruction } = record
    const { measure, savesAndPrints } = this
    if (!measure || this.busy) return
    if (measure === 'print') return this.printAlone(record)
    const escaped = measure === 'escaped' || undefined
    const isRelease = measure === 'released' || escaped
    const ordered_by = this.isOnWord && instruction?.takes_word && !escaped ? this.orderedBy.trim() : undefined
    this.problem = instruction?.needs_owner && !isRelease && !this.ownerAgreed && !ordered_by ? t('follow.call') : null
    const recipient = measure === 'handed_over' ? this.recipient.trim() : undefined
    if (recipient !== undefined && recipient.length < minRecipient) this.problem ??= t('handover.recipient.short')
    if (ordered_by === '') this.problem = t('custody.whose.missing')
    if (this.problem) return
    this.busy = true
    try {
      if (!isRelease && (await this.source.recheck?.()) === false) {
        this.problem = this.source.problem
        return
      }
      await recordMeasure(id, {
        measure: measure === 'escaped' ? 'released' : measure, escaped, ordered_by,
        validity_checked: (!isRelease && this.ownerAgreed) || undefined, recipient,
      })
      await this.source.read()
      this.measure = ''
      this.printedFor = undefined
      this.ownerAgreed = this.isOnWord = false
      await tick()
    } catch (e) {
      this.problem = e
      return
    } finally {
      this.busy = false
    }
    if (savesAndPrints) await this.print(id)
  }

  /** Marks an earlier measure as an error, or as reviewed. */
  async review({ record_id, follow_up: { measure, at } }: Schemas['CustodyStep'], isError: boolean) {
    if (this.busy) return
    const in_error = isError ? this.reason.trim() : undefined
    this.problem = in_error === '' ? t('custody.reason.missing') : null
    if (this.problem) return
    this.busy = true
    try {
      await recordMeasure(record_id, { measure, recorded_at: at, in_error, reviewed: !isError })
      await this.source.read()
      this.doubted = this.reason = ''
    } catch (e) {
      this.problem = e
    }
    this.busy = false
  }

  /** Prints without recording. The form then gives way to the offer to record that handover. */
  private async printAlone(record: Standing) {
    await this.print(record.id)
    if (this.problem) return
    this.printedFor = this.recipient.trim()
    if (this.isUnrecorded(record)) this.measure = ''
  }

  private async print(id: string) {
    if (this.busy) return
    const query = { recipient: this.recipient.trim(), language: this.language }
    this.problem = query.recipient.length < minRecipient ? t('handover.recipient.short') : null
    if (this.problem) return
    this.dropPage()
    const { signal } = (this.printing = new AbortController())
    const params = { path: { adjudication: id }, query }
    this.busy = true
    try {
      await printPage(await answer(api.GET('/v1/adjudications/{adjudication}/handover', { params, parseAs: 'text', signal })), signal)
    } catch (e) {
      this.problem = signal.aborted ? t('handover.outdated') : explainPrinting(e)
      this.dropPage()
    }
    this.busy = false
  }

  dropPage() {
    this.printing?.abort()
  }
}
