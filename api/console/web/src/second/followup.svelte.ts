import { tick } from 'svelte'
import { answer, api, Refused, type Schemas, Unreachable } from '../api'
import type { Standing } from '../standing'
import { lang } from '../words.svelte'
import { recordMeasure } from './measure'
import { printPage } from './print'
import { t } from './words'

/** Where a screen has its record from. recheck reports whether the entry is still as it was shown. */
type Source = { read(): Promise<void>; recheck?(): Promise<boolean>; problem?: unknown }

function explainPrinting(e: unknown) {
  if (e instanceof Refused) return e.problem.code === 'not_confirmed' ? t('handover.not_confirmed') : e
  return e instanceof Unreachable ? e : t('handover.failed')
}

/** The measure that followed a hit, and its handover page. A measure can't be taken back, so it is chosen first and then saved. */
export class FollowUpForm {
  measure = $state<Schemas['Measure'] | ''>('')
  ownerAgreed = $state(false)
  recipient = $state('')
  language = $state(lang())
  busy = $state(false)
  problem = $state.raw<unknown>(null)
  private printing: AbortController | undefined

  constructor(private readonly source: Source) {}

  /** Whether saving the measure also prints the page. */
  get savesAndPrints() {
    return this.measure === 'handed_over' && this.recipient.trim() !== ''
  }

  async save({ id, instruction }: Standing) {
    const { measure, savesAndPrints } = this
    if (!measure || this.busy) return
    const isRelease = measure === 'released'
    this.problem = instruction?.needs_owner && !isRelease && !this.ownerAgreed ? t('follow.call') : null
    if (this.problem) return
    this.busy = true
    try {
      if (!isRelease && (await this.source.recheck?.()) === false) {
        this.problem = this.source.problem
        return
      }
      await recordMeasure(id, { measure, validity_checked: (!isRelease && this.ownerAgreed) || undefined })
      await this.source.read()
      this.measure = ''
      this.ownerAgreed = false
      await tick()
    } catch (e) {
      this.problem = e
      return
    } finally {
      this.busy = false
    }
    if (savesAndPrints) await this.print(id)
  }

  async print(id: string) {
    if (this.busy) return
    const query = { recipient: this.recipient.trim(), language: this.language }
    this.problem = query.recipient.length < 3 ? t('handover.recipient.short') : null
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
