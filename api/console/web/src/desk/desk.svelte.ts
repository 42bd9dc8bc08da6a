import { tick } from 'svelte'
import type { Photo } from '../camera/photo'
import { countForeign } from '../reader/layout'
import { continueLines, isOneLine, shareLine, splitLines } from '../reader/lines'
import { cutZone, zoneLines } from './form.svelte'
import { answerFields, type Question } from './question'
import { why } from './request.svelte'
import { type Origin, traveller } from './traveller.svelte'

/** What going on would lose: a chosen verdict, a lead without one, a document's alert, an open question, or unsearched entries. */
export type Loss = 'verdict' | 'lead' | 'document' | 'unanswered' | 'unsearched'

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
  /** What the officer is being asked to give up, for which step, and for which passenger of a manifest. */
  question = $state.raw<{ loss: Loss; step: 'next' | 'edit'; origin?: Origin } | null>(null)

  /** What the result on the screen still needs from the officer. */
  get unfinished(): Loss | null {
    const { state, answer } = traveller
    if (state !== 'answered' || !answer) return null
    if (answer.stage === 'choosing') return 'verdict'
    if (answer.stage !== 'open') return null
    return answer.outcome === 'document' ? 'document' : 'lead'
  }

  /** Says what a scan of these lines would lose. */
  private findLoss(lines: string[]): Loss | null {
    if (traveller.interview.answering === 'document') return null
    if (traveller.answer?.hasOpenQuestion) return this.unfinished ?? 'unanswered'
    if (traveller.state === 'answered') return this.unfinished
    if (traveller.state === 'waiting' || traveller.amended) return 'unsearched'
    // A photo or typed data that came with another document may be another person's.
    const before = zoneLines(traveller.form.zone)
    return traveller.unsearched && before.length && !shareLine(before, lines) ? 'unsearched' : null
  }

  /** Adds the face in the open camera to a form without a photo. If it may not or cannot be taken, the result asks for it. */
  private async addFace(takesFace: boolean, earlyFace?: Promise<Photo>) {
    // The camera comes back once the last traveller's photo has gone.
    await tick()
    const { form, camera, interview } = traveller
    if (!this.camera?.isOpen() || camera.photo || camera.coming || traveller.busy) return
    interview.expectsFace = true
    if (!takesFace || !form.goodBirth || interview.unanswerable.includes('photo')) return
    this.isTakingFace = true
    await camera.takeFrame(earlyFace ?? this.camera.captureFace()).catch(() => {})
    this.isTakingFace = false
  }

  /** Searches what the form holds, unless something is missing or wrong. takesFace tells that its traveller stands there now. */
  async search({ takesFace = false } = {}, earlyFace?: Promise<Photo>): Promise<void> {
    const misplaced = cutZone(traveller.form, ['name', 'number', 'father', 'mother', 'place']) || cutZone(why, ['reason'])
    // A space may stand for the line break that a one-line field cannot hold.
    if (misplaced) return this.receiveScan(splitLines(misplaced.toUpperCase().replace(/(?<=\S{28})\s+|\s+(?=\S{28})/g, '\n')), takesFace)
    await this.addFace(takesFace, earlyFace)
    // Whoever is quicker than the tablet means the photo that was just taken.
    await Promise.allSettled([traveller.camera.coming, traveller.camera.portraitComing, traveller.form.readingComing])
    this.obstacle = traveller.empty ? 'empty' : ''
    // What is wrong stands below the year, perhaps out of sight.
    if (!traveller.form.goodBirth) document.getElementById('year')?.focus()
    if (this.obstacle || !traveller.form.goodBirth || traveller.busy) return
    await traveller.search()
    // A scan that came meanwhile has its turn, unless this traveller is not checked yet.
    const { hasOpenQuestion, lead, outcome } = traveller.answer ?? {}
    const isUnchecked = hasOpenQuestion || lead?.outcome === 'not_checked' || outcome === 'fetch_supervisor'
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
    if (photo && photo !== traveller.camera.photo) URL.revokeObjectURL(photo.url)
  }

  /**
   * Takes a reader's lines and searches them. Lines that cannot be searched stay in the form, which says why. Only a scan of this
   * very moment takes the camera's face along: after one that was held, somebody else may stand there.
   */
  async receiveScan(scanned: string[], justScanned = false, earlyFace?: Promise<Photo>) {
    const lines = continueLines(zoneLines(traveller.form.zone), continueLines(this.held ?? [], scanned))
    this.reading = false
    this.held = this.open ? null : lines
    if (this.held) return
    const zone = lines.join('\n')
    // Some readers send a document twice.
    if ((traveller.busy || this.isTakingFace) && zone === traveller.form.zone) return
    // Scanning the same document again answers no question, and costs no answer.
    if (traveller.answer?.hasOpenQuestion && traveller.interview.answering !== 'document' && zone === traveller.form.zone) {
      if (traveller.state === 'form' && !traveller.interview.answering) await this.search()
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
    if (this.obstacle || traveller.request?.problem?.problem.code.startsWith('mrz_')) field?.scrollIntoView()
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
    if (traveller.interview.answering === 'photo' || traveller.interview.answering === 'document') traveller.cancelAnswer()
    for (const question of questions) traveller.interview.decline(question)
    await this.search()
  }

  /** Takes the scan that is held as the document that was asked for. */
  async answerWithHeldScan() {
    traveller.beginAnswer('document')
    if (this.held) await this.receiveScan(this.held)
  }

  /** Leaves the result for the next traveller or for the form, after a question if that would lose something. */
  requestStep(step: 'next' | 'edit') {
    const loss = this.unfinished ?? (step === 'next' && traveller.answer?.hasOpenQuestion ? 'unanswered' : null)
    if (loss) this.question = { loss, step }
    else void this.takeStep(step)
  }

  /** Fills the form with a passenger of a manifest, after a question if that would lose something of the traveller before. */
  receivePassenger(origin: Origin) {
    if (traveller.origin === origin) return
    // What the form has of another passenger stays in that passenger's row.
    const isUnsearched = traveller.busy || traveller.amended || (traveller.unsearched && !traveller.origin)
    const loss = this.unfinished ?? (traveller.answer?.hasOpenQuestion ? 'unanswered' : isUnsearched ? 'unsearched' : null)
    if (loss) this.question = { loss, step: 'next', origin }
    else void this.takeStep('next', origin)
  }

  /** Leaves the result without asking. The next traveller is the given passenger, or the one whose scan is held, if there is one. */
  async takeStep(step: 'next' | 'edit', origin?: Origin) {
    this.question = null
    this.obstacle = ''
    const isPassengerDone = step === 'next' && traveller.origin && traveller.answer && !origin
    if (step === 'edit') traveller.edit()
    else traveller.clear(origin)
    if (step === 'next' && this.held) return this.receiveScan(this.held)
    if (isPassengerDone) location.hash = '#/manifest'
    await tick()
    scrollTo({ top: 0 })
    document.getElementById('form-title')?.focus({ preventScroll: true })
  }

  /** Forgets everything, for the next person who signs in. */
  wipe() {
    this.held = this.question = null
    this.obstacle = why.purpose = why.reason = ''
    traveller.clear()
  }
}

export const desk = new Desk()
