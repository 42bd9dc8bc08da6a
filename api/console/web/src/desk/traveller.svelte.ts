import { session } from '../account/session.svelte'
import type { Photo } from '../camera/photo'
import { Refused, type Schemas, Unreachable } from '../lib/api'
import { playOutcome } from '../lib/sound'
import type { DocumentReading } from '../page/read'
import { noteQuestion, skipQuestion } from '../referral/skipped'
import { Answer } from './answer.svelte'
import { Camera } from './camera.svelte'
import { Form } from './form.svelte'
import { Interview } from './interview.svelte'
import type { Question } from './question'
import { describeForm, Request } from './request.svelte'
import { isCorrection } from './typo'

/** A row of a manifest whose traveller has come to the desk. */
export type Origin = {
  /** Says on the form which row it is. */
  readonly label: string
  fill(form: Form): void
  /** Reports whether a typed name, or a document's lines, may be that traveller's. */
  fits(text: string): boolean
  takeAnswer(answer: Answer): void
}

/** The traveller at the desk, in memory alone. The next one gets new parts, so nothing needs to be cleared field by field. */
class Traveller {
  /** waiting: no answer came, and the search goes out once when the node is back. Once answered, the answer's stage says more. */
  state = $state<'form' | 'sending' | 'waiting' | 'answered'>('form')
  form = $state.raw(new Form())
  camera = $state.raw(this.makeCamera())
  interview = $state.raw(new Interview(this.form, this.camera))
  request = $state.raw<Request>()
  /** The last answer. It stays while the form is corrected, or a question is answered. */
  answer = $state.raw<Answer>()
  origin = $state.raw<Origin>()
  /** What the form holds has been searched, as it stood here: a scan is then somebody else's. */
  private searched?: { photo: Photo | null; portrait: Photo | null; typed: string }

  get busy() {
    return this.state === 'sending' || this.state === 'waiting'
  }

  get empty() {
    const { zone, name, number } = this.form
    return !this.camera.photo && !this.camera.portrait && !(zone + name + number).trim()
  }

  /** Whether the form holds anything beside the document's lines, and has not been searched. */
  get unsearched() {
    return !this.searched && Boolean(this.camera.photo || this.camera.portrait || this.camera.coming || this.form.typed)
  }

  /** Whether something was typed since the last search. */
  get amended() {
    return Boolean(this.searched && this.form.typed && this.form.typed !== this.searched.typed)
  }

  /** The date that a place of birth is sent with: the typed one, or else the one that the node read in the lines. */
  get knownBirth(): Schemas['ProbeBirth'] | undefined {
    if (this.form.birth) return { date: this.form.birth }
    const printed = this.answer?.lead.mrz?.birth
    return printed?.date && this.form.zone === this.answer?.identity.zone ? printed : undefined
  }

  /** Whether the node refused the document's photo, which is sent after the traveller's. */
  get portraitRefused() {
    const pointer = `/photos/${this.camera.photo ? 1 : 0}`
    return Boolean(this.camera.portrait && this.request?.problem?.problem.errors?.some((field) => field.pointer?.startsWith(pointer)))
  }

  /** Whether the lead's name or document was replaced without being asked for, so that the form may hold somebody else. */
  private get isTypedOver() {
    const fields = ['name', 'number', 'zone'] as const
    return !this.interview.answering && fields.some((field) => !isCorrection(this.answer?.identity[field] ?? '', this.form[field]))
  }

  private makeCamera() {
    return new Camera(() => {
      this.changed()
      if (this.request) this.request.problem = null
    })
  }

  /** Forgets the traveller, and begins with the next. */
  clear(origin?: Origin) {
    this.camera.dropPhoto()
    this.camera.showPortrait(null)
    this.camera = this.makeCamera()
    this.clearAllButPhotos()
    this.origin = origin
    origin?.fill(this.form)
  }

  private clearAllButPhotos() {
    this.cancel()
    this.answer?.leave()
    skipQuestion()
    this.form = new Form()
    this.interview = new Interview(this.form, this.camera)
    this.request = this.answer = this.origin = this.searched = this.camera.failure = undefined
    this.state = 'form'
  }

  /** Puts a reader's lines in the form. They join what has not been searched yet, and replace all that has unless they were asked for. */
  takeScan(zone: string) {
    const isAnswer = this.interview.answering === 'document'
    // A photo that was taken while a question was open is the last traveller's, also if it was never searched.
    if ((this.answer?.hasOpenQuestion || this.interview.answering) && !isAnswer) this.clear()
    const { camera, searched, origin } = this
    // The portrait of a document that was read before may be another person's.
    if (camera.portrait && camera.portrait === this.form.reading?.portrait) camera.showPortrait(null)
    if (searched && !isAnswer) {
      if (camera.photo === searched.photo) camera.show(null)
      if (camera.portrait && camera.portrait === searched.portrait) camera.showPortrait(null)
      this.clearAllButPhotos()
    } else if (origin && zone && !isAnswer) {
      // The document counts before what the carrier wrote, and may be another passenger's.
      this.clearAllButPhotos()
      if (origin.fits(zone)) this.origin = origin
    }
    if (this.request) this.request.problem = null
    Object.assign(this.form, { zone, anyway: false, reading: null, readingComing: null })
  }

  /** Puts a reading in the form as a reader's lines are, unless its traveller has gone by then. Gives it if it was taken. */
  async takeReading(coming: Promise<DocumentReading>) {
    const { form } = this
    form.readingComing = coming
    try {
      const reading = await coming
      if (this.form.readingComing !== coming) {
        if (reading.portrait) URL.revokeObjectURL(reading.portrait.url)
        return null
      }
      this.takeScan(reading.zone || (this.searched ? '' : form.zone))
      if (reading.portrait) this.camera.showPortrait(reading.portrait)
      return (this.form.reading = reading)
    } finally {
      if (form.readingComing === coming) form.readingComing = null
    }
  }

  /** What is asked has changed: an answer that is here, or still comes, is to something else. field is the one that was typed in. */
  changed(field = '') {
    if (!this.interview.answering && (field === 'name' || field === 'number' || field === 'zone')) {
      this.interview.dropAnswers(field)
      if (this.searched) this.form.fromDocument = []
    }
    if (this.state === 'sending') this.cancel()
    if (this.state === 'answered') this.edit()
  }

  beginAnswer(question: Question) {
    this.interview.beginAnswer(question)
    this.state = 'form'
  }

  /** Goes back to the question, without what was entered for it. */
  cancelAnswer() {
    this.interview.cancelAnswer()
    this.request = undefined
    this.state = 'answered'
  }

  async search() {
    this.cancel()
    this.answer?.leave()
    const { form, camera, interview } = this
    const request = (this.request = new Request())
    this.state = 'sending'
    this.searched = { photo: camera.photo, portrait: camera.portrait, typed: form.typed }
    try {
      const body = describeForm(form, this.knownBirth, interview.unanswerable)
      const lead = await request.send(body, camera)
      if (request.isCancelled) return
      if (this.isTypedOver) skipQuestion()
      if (!this.origin?.fits(form.name) && !this.origin?.fits(form.zone)) this.origin = undefined
      noteQuestion(lead)
      this.answer = new Answer(lead, { request: body, photo: camera.photo, face: camera.face, portrait: camera.portrait }, form, interview)
      this.origin?.takeAnswer(this.answer)
      interview.answering = null
      this.state = 'answered'
      playOutcome(this.answer.outcome)
    } catch (e) {
      if (!request.isCancelled) this.failed(request, e)
    }
  }

  private failed(request: Request, e: unknown) {
    const { camera, form } = this
    if (e instanceof Unreachable) {
      this.state = 'waiting'
      session.silent()
      void session.look()
      return
    }
    if (!(e instanceof Refused)) throw e
    this.state = 'form'
    if (!this.answer) this.searched = undefined
    if (e.problem.code === 'unauthenticated') return session.ended()
    if (camera.hasFrame && e.problem.code.startsWith('face_engine')) {
      // An open camera must not keep the papers from being searched.
      camera.dropPhoto()
      if (!this.empty) return void this.search()
    }
    request.problem = e
    if (!this.portraitRefused) camera.boxes = e.problem.boxes ?? []
    else if (e.problem.boxes?.[0] && !camera.portraitFace) {
      // Many documents repeat the portrait as a small ghost image. The largest face comes first.
      camera.portraitFace = e.problem.boxes[0]
      void this.search()
    } else if (camera.portrait === form.reading?.portrait && form.zone.trim()) {
      // A poor portrait must not keep the lines from being searched.
      camera.showPortrait(null)
      void this.search()
    }
  }

  /** The node answers again: what waited is sent, once. */
  resume() {
    if (this.state === 'waiting') void this.search()
  }

  /** Gives up a search that is under way or waits. */
  cancel() {
    this.request?.cancel()
    if (this.state !== 'answered') this.state = 'form'
  }

  /** Back to what was typed. */
  edit() {
    this.answer?.leave()
    this.state = 'form'
  }
}

export const traveller = new Traveller()
