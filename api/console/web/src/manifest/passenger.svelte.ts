import { ArrowRight, CircleQuestionMark, type IconNode, TriangleAlert, Users } from 'lucide'
import type { Answer } from '../desk/answer.svelte'
import { desk } from '../desk/desk.svelte'
import type { Form } from '../desk/form.svelte'
import type { Origin } from '../desk/traveller.svelte'
import { isCorrection } from '../desk/typo'
import { Check } from '../lead/check.svelte'
import { listReferable } from '../referral/referral'
import { isDismissal, readStage } from '../referral/standing'
import { date, type Schemas, to } from '../shell/kit'
import type { Tone } from '../ui/tone'
import { t } from './words'

/** The states in which a passenger needs something from the officer, and would be lost with the manifest. */
export const openStates = ['refer', 'not_screened', 'need_more'] as const
/** What a passenger needs, the most urgent first. `warned` has no lead, but a remark. */
export const states = ['ordered', ...openStates, 'waiting', 'done', 'warned', 'none'] as const
export type State = (typeof states)[number]

/** The icon and the tone of a passenger's state, in a row and in the banner. */
export const looks: Record<Exclude<State, 'warned' | 'none'>, [IconNode, Tone]> = {
  ordered: [TriangleAlert, 'danger'],
  refer: [TriangleAlert, 'danger'],
  not_screened: [TriangleAlert, 'warn'],
  need_more: [CircleQuestionMark, 'calm'],
  waiting: [Users, 'calm'],
  done: [ArrowRight, 'plain'],
}

/** Gives the words of a text as a document's lines spell them. */
const spellWords = (text: string) => text.normalize('NFD').toUpperCase().replace(/[^A-Z\d\s-]/g, '').split(/[\s-]+/).filter(Boolean)

/** One row of a manifest, and what has become of its traveller. It lives in memory alone. */
export class Passenger implements Origin {
  /** The search of the row's data, and the one at the desk that has taken its place. */
  readonly screened: Check
  atDesk = $state.raw<Answer>()
  readonly state: State = $derived.by(() => this.readState())

  /** A referral takes the row's data with it. The desk's components read only the fields that a row and a lead share. */
  constructor(readonly row: Schemas['ManifestTraveller'], reason: string) {
    const { name, birth, sex, nationality, documents } = row.person
    const names = name ? [{ full: name }] : []
    const request = { names, birth, sex, nationality, documents, purpose: 'border_check', reason } as const
    this.screened = new Check(row as unknown as Schemas['Lead'], { request, photo: null, face: null, portrait: null })
  }

  get check(): Check {
    return this.atDesk ?? this.screened
  }

  get name() {
    return this.row.person.name || t('lead.nameless')
  }

  /** The date of birth, the nationality and the document numbers on one line. */
  get papers() {
    const { birth, nationality, documents = [] } = this.row.person
    const born = [birth?.date, birth?.to].flatMap((day) => (day ? date(day) : [])).join('–')
    return [born, nationality, ...documents.map((d) => d.number)].filter(Boolean).join(' · ')
  }

  get label() {
    return t('manifest.origin', { position: this.row.position, name: this.name })
  }

  get ticket() {
    return this.check.order?.stop?.ticket ?? this.check.ticket
  }

  get isOpen() {
    return openStates.some((state) => state === this.state)
  }

  /** Whether somebody has given a verdict on the passenger, or has searched at the desk. */
  get isTreated() {
    return Boolean(this.atDesk) || this.screened.forms.some((form) => form.treated || form.sending)
  }

  /** The address of the passenger's own page, if there are candidates or a reported document to show. */
  get address() {
    return this.check.forms.length ? to('manifest', String(this.row.position)) : undefined
  }

  /** The link that fills the desk's form with the passenger. */
  get toDesk() {
    return { label: t('manifest.desk'), href: to('search'), onclick: () => desk.receivePassenger(this) }
  }

  /** The link to what the passenger needs next. */
  get toWork(): { href: string; onclick?: () => void } {
    return this.address && (this.state === 'ordered' || this.check.undecided.length) ? { href: this.address } : this.toDesk
  }

  private readState(): State {
    const { row, check, atDesk } = this
    const { order, forms } = check
    const isLead = check.lead.outcome === 'refer'
    if (isLead && (check.undecided.length || forms.some((form) => form.sending && !form.treated))) return 'refer'
    if (order && readStage(order) !== 'disputed') return order.stop?.at_post && !isDismissal(readStage(order)) ? 'ordered' : 'done'
    if (forms.some((form) => form.status === 'possible')) return 'waiting'
    if (atDesk?.outcome === 'list_incomplete') return 'not_screened'
    if (atDesk) return atDesk.hasOpenQuestion ? 'need_more' : 'done'
    if (row.outcome !== 'none') return row.outcome
    return row.warnings.length || row.cues?.length || row.documents?.length ? 'warned' : 'none'
  }

  /** Reports whether a check has all the leads that the row's own search asks a verdict for. */
  isCoveredBy(check: Check) {
    if (this.row.outcome !== 'refer') return true
    return check.lead.outcome === 'refer' && listReferable(this.screened.lead).every((id) => listReferable(check.lead).includes(id))
  }

  fill(form: Form) {
    const { name = '', birth, sex = '', nationality = '', documents } = this.row.person
    // A range of years, as from an age, is no date that the traveller gave.
    const [year = '', month = '', day = ''] = birth && !birth.to ? birth.date.split('-') : []
    const { number = '', issuer = '' } = documents?.[0] ?? {}
    Object.assign(form, { name, year, month, day, place: (year && birth?.place) || '', sex, nationality, number, issuer })
  }

  /** A text fits by a document's number, by a mended name, or by two words of the name: one may be that of a whole family. */
  fits(text: string) {
    const { name = '', documents = [] } = this.row.person
    const [words, letters] = [spellWords(name), spellWords(text).join('')]
    const hasNumber = documents.some(({ number }) => letters.includes(spellWords(number).join('')))
    return hasNumber || isCorrection(name, text) || words.filter((word) => letters.includes(word)).length >= Math.min(2, words.length)
  }

  /** A search at the desk settles the row, but takes back no lead and no verdict: only a person does that. */
  takeAnswer(answer: Answer) {
    if (!this.isCoveredBy(answer) || this.check.forms.some((form) => form.treated || form.sending)) return
    this.screened.leave(answer)
    this.atDesk = answer
  }
}
