import { tick } from 'svelte'
import { session } from '../account/session.svelte'
import type { Photo } from '../camera/photo'
import { readOutcome } from '../lead/outcome'
import type { VerdictForm } from '../lead/verdict.svelte'
import { t } from '../lib/words.svelte'
import { countForeign } from '../reader/layout'
import { continueLines, isOneLine, shareLine, splitLines } from '../reader/lines'
import { answerFields, type Question } from './question'
import { traveller, zoneLines } from './traveller.svelte'

/** Gives the reason that counts when none was typed. */
export const usualReason = () => session.me?.usual_reason || [t('why.reason.default'), session.me?.post].filter(Boolean).join(', ')

/** What going on would lose: a chosen verdict, a lead without one, a document's alert, an open question, or unsearched entries. */
export type Loss = 'verdict' | 'lead' | 'document' | 'unanswered' | 'unsearched'

/** Whether the second line has decided meanwhile, so that a verdict that was only chosen is no loss. */
const isDecided = (form: VerdictForm) => Boolean(form.answer && form.answer.status !== 'possible')

/** The camera that faces the traveller. */
type DeskCamera = Record<'isOpen' | 'isRunning' | 'canShoot', () => boolean> & { shoot: () => void; captureFace: () => Promise<Photo> }

/** How the desk goes from one traveller to the next, at a touch or at a scan. */
class Desk {
  /** Whether the traveller's screen is on display. */
  open = false
  camera = $state.raw<DeskCamera | null>()
  private isTakingFace = false
  /** The face that is taken while a reader types. It goes with that scan or with none. */
  private earlyFace?: Promise<Photo>
  /** A reader is typing. */
  reading = $state(false)
  /** The lines of a scan that cannot be searched yet. */
  held = $state.raw<string[] | null>(null)
  /** Why the console itself did not send the search. */
  obstacle = $state<'' | 'empty' | 'garbled' | 'partial'>('')
  /** What the officer is being asked to give up, and for which step. */
  question = $state.raw<{ loss: Loss; step: 'next' | 'edit' } | null>(null)

  /** What the result on the screen still needs from the officer. */
  get unfinished(): Loss | null {
    if (traveller.state !== 'answered') return null
    if (Object.values(traveller.verdicts).some((form) => form.verdict && !form.sending && !isDecided(form))) return 'verdict'
    if (!traveller.lead || !traveller.undecided.length) return null
    return readOutcome(traveller.lead) === 'document' ? 'document' : 'lead'
  }

  /** Says what a scan of these lines would lose. */
  private findLoss(lines: string[]): Loss | null {
    if (traveller.answering === 'document') return null
    if (traveller.hasOpenQuestion) return this.unfinished ?? 'unanswered'
    if (traveller.state === 'answered') return this.unfinished
    if (traveller.state === 'waiting' || traveller.amended) return 'unsearched'
    // A photo or typed data that came with another document may be another person's.
    const before = zoneLines(traveller.zone)
    return traveller.unsearched && before.length && !shareLine(before, lines) ? 'unsearched' : null
  }

  /** Adds the face in the open camera to a form without a photo. If it may not or cannot be taken, the result asks for it. */
  private async addFace(takesFace: boolean, earlyFace?: Promise<Photo>) {
    // The camera comes back once the last traveller's photo has gone.
    await tick()
    if (!this.camera?.isOpen() || traveller.photo || traveller.coming || traveller.busy) return
    traveller.expectsFace = true
    if (!takesFace || !traveller.goodBirth || traveller.unanswerable.includes('photo')) return
    this.isTakingFace = true
    await traveller.takeFrame(earlyFace ?? this.camera.captureFace()).catch(() => {})
    this.isTakingFace = false
  }

  /** Searches what the form holds, unless something is missing or wrong. takesFace tells that its traveller stands there now. */
  async search({ takesFace = false } = {}, earlyFace?: Promise<Photo>): Promise<void> {
    // A space may stand for the line break that a one-line field cannot hold.
    const misplaced = traveller.cutMisplacedZone().toUpperCase().replace(/(?<=\S{28})\s+|\s+(?=\S{28})/g, '\n')
    if (misplaced) return this.receiveScan(splitLines(misplaced), takesFace)
    await this.addFace(takesFace, earlyFace)
    // Whoever is quicker than the tablet means the photo that was just taken.
    await traveller.waitForPhotos()
    this.obstacle = traveller.empty ? 'empty' : ''
    // What is wrong stands below the year, perhaps out of sight.
    if (!traveller.goodBirth) document.getElementById('year')?.focus()
    if (this.obstacle || !traveller.goodBirth || traveller.busy) return
    await traveller.search(usualReason())
    // A scan that came meanwhile has its turn, unless this traveller is not checked yet.
    const isForSupervisor = traveller.lead && readOutcome(traveller.lead) === 'fetch_supervisor'
    const isUnchecked = traveller.hasOpenQuestion || traveller.lead?.outcome === 'not_checked' || isForSupervisor
    if (this.held && !this.question && !isUnchecked) await this.receiveScan(this.held)
  }

  /**
   * Is called before the first key of a run, and gives what to call if the run is a reader's. Keys that go into a field
   * give up a search that is under way; if they were a reader's, that search is sent again.
   */
  expectScan() {
    const sending = traveller.state === 'sending'
    return () => {
      this.reading = true
      if (sending && traveller.state === 'form') void this.search()
      else if (this.camera?.canShoot() && traveller.state === 'form') {
        this.earlyFace = this.camera.captureFace()
        this.earlyFace.catch(() => {}) // The search deals with a failure.
      }
    }
  }

  /** Takes the lines that a reader has just typed, with the face that was taken meanwhile. */
  async finishScan(lines: string[]) {
    const face = this.earlyFace
    this.earlyFace = undefined
    await this.receiveScan(lines, true, face)
    const photo = await face?.catch(() => null)
    if (photo && photo !== traveller.photo) URL.revokeObjectURL(photo.url)
  }

  /**
   * Takes a reader's lines and searches them. Lines that cannot be searched stay in the form, which says why. Only a scan of this
   * very moment takes the camera's face along: after one that was held, somebody else may stand there.
   */
  async receiveScan(scanned: string[], justScanned = false, earlyFace?: Promise<Photo>) {
    const lines = continueLines(zoneLines(traveller.zone), continueLines(this.held ?? [], scanned))
    this.reading = false
    this.held = this.open ? null : lines
    if (this.held) return
    const zone = lines.join('\n')
    // Some readers send a document twice.
    if ((traveller.busy || this.isTakingFace) && zone === traveller.zone) return
    // Scanning the same document again answers no question, and costs no answer.
    if (traveller.hasOpenQuestion && traveller.answering !== 'document' && zone === traveller.zone) {
      if (traveller.state === 'form' && !traveller.answering) await this.search()
      return
    }
    // The answer that is on its way may be a lead, so the next document waits for it.
    const sending = traveller.state === 'sending' || this.isTakingFace
    const loss = sending ? null : this.findLoss(lines)
    this.question = loss && { loss, step: 'next' }
    if (loss || sending) {
      this.held = lines
      return
    }
    this.obstacle = countForeign(zone) ? 'garbled' : isOneLine(lines) ? 'partial' : ''
    traveller.takeScan(this.obstacle === 'partial' ? `${zone}\n` : zone)
    if (!this.obstacle) await this.search({ takesFace: justScanned }, earlyFace)
    await tick()
    const field = document.getElementById('zone')
    if (this.obstacle || traveller.problem?.problem.code.startsWith('mrz_')) field?.scrollIntoView()
    // The next line may still come, from the reader or from the officer.
    if (this.obstacle === 'partial') field?.focus({ preventScroll: true })
  }

  /** Opens the camera or the fields for a question. */
  async answer(question: Question) {
    this.obstacle = ''
    traveller.beginAnswer(question)
    await tick()
    scrollTo({ top: 0 })
    document.getElementById(answerFields[question][0] ?? 'form-title')?.focus({ preventScroll: true })
  }

  /** Searches again without an answer to these questions. Part of an answer stays, such as a year. */
  async decline(questions: Question[]) {
    if (traveller.busy) return
    // A poor photo or half of a document's lines would have the search refused.
    if (traveller.answering === 'photo' || traveller.answering === 'document') traveller.cancelAnswer()
    for (const question of questions) traveller.decline(question)
    await this.search()
  }

  /** Takes the scan that is held as the document that was asked for. */
  async answerWithHeldScan() {
    traveller.beginAnswer('document')
    if (this.held) await this.receiveScan(this.held)
  }

  /** Leaves the result for the next traveller or for the form, after a question if that would lose something. */
  requestStep(step: 'next' | 'edit') {
    const loss = this.unfinished ?? (step === 'next' && traveller.hasOpenQuestion ? 'unanswered' : null)
    if (loss) this.question = { loss, step }
    else void this.takeStep(step)
  }

  /** Leaves the result without asking. The next traveller is the one whose scan is held, if there is one. */
  async takeStep(step: 'next' | 'edit') {
    this.question = null
    this.obstacle = ''
    if (step === 'edit') traveller.edit()
    else traveller.clear()
    if (step === 'next' && this.held) return this.receiveScan(this.held)
    await tick()
    scrollTo({ top: 0 })
    document.getElementById('form-title')?.focus({ preventScroll: true })
  }

  /** Forgets everything, for the next person who signs in. */
  wipe() {
    this.held = this.question = null
    this.obstacle = ''
    traveller.wipe()
  }
}

export const desk = new Desk()
