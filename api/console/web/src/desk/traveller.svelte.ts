import { session } from '../account/session.svelte'
import { cutOutFace } from '../camera/cutout'
import type { Photo } from '../camera/photo'
import { findsMore, mayHaveRuledOut } from '../camera/unseen'
import { findPhotoCue, readOutcome } from '../lead/outcome'
import type { VerdictForm } from '../lead/verdict.svelte'
import { Refused, type Schemas, Unreachable } from '../lib/api'
import { completeYear, dropZeros } from '../lib/dates'
import { playOutcome } from '../lib/sound'
import type { DocumentReading } from '../page/read'
import { findZone } from '../reader/lines'
import { createVerdicts, leaveForms, listReferable } from '../referral/referral'
import { holdLead, noteQuestion, skipQuestion } from '../referral/skipped'
import { sendMatch } from './match'
import { answerFields, listQuestions, type Question } from './question'
import { isCorrection } from './typo'

const patience = 90_000

/** The lines of a machine-readable zone as they are typed or as a reader types them. */
export const zoneLines = (text: string) => text.toUpperCase().split('\n').map((l) => l.replace(/\s/g, '')).filter(Boolean)

/** What searches at this post are for. */
export const usualPurpose = () => session.me?.usual_purpose ?? 'border_check'

/** What is typed about the traveller at the desk, and the lead that came back. It lives in memory alone. */
class Traveller {
  photo = $state.raw<Photo | null>(null)
  /** The faces found when there are several, and the one that was chosen. */
  boxes = $state.raw<Schemas['Box'][]>([])
  face = $state.raw<Schemas['Box'] | null>(null)
  /** The photo in the document, and the face in it when it has several. */
  portrait = $state.raw<Photo | null>(null)
  private portraitFace: Schemas['Box'] | null = null
  private portraitComing: Promise<Photo> | null = null
  zone = $state('')
  /** The last reading of a picture or a chip, and one that the node is still working on. */
  reading = $state.raw<DocumentReading | null>(null)
  readingComing = $state.raw<Promise<DocumentReading> | null>(null)
  /** The document shows lines whose check digits are wrong. */
  anyway = $state(false)
  name = $state('')
  day = $state('')
  month = $state('')
  year = $state('')
  number = $state('')
  /** The country that issued the typed number, and the nationality, as the codes of ICAO Doc 9303. */
  issuer = $state('')
  nationality = $state('')
  sex = $state<Schemas['Sex'] | ''>('')
  father = $state('')
  mother = $state('')
  /** The place of birth. */
  place = $state('')
  /** What the officer read from a document, and did not merely hear. */
  fromDocument = $state.raw<Schemas['StatedField'][]>([])
  /** The questions that the traveller could not answer, each with what the form held for it then. */
  private declined = $state.raw<{ question: Question; held: string }[]>([])
  /** Empty stands for the post's usual one. */
  purpose = $state<Schemas['Purpose'] | ''>('')
  /** Empty stands for the usual reason. */
  reason = $state('')

  /** waiting: no answer came, and the search goes out once when the node is back. */
  state = $state<'form' | 'sending' | 'waiting' | 'answered'>('form')
  lead = $state.raw<Schemas['Lead'] | null>(null)
  /** What the lead took on this tablet, from the photo on, in milliseconds; a person's own time is left out. */
  took = $state(0)
  /** The bytes of photos in the search that is under way, and when they began to leave. */
  upload = $state.raw<{ bytes: number; since: number } | null>(null)
  /** What the lead was asked with. */
  asked = $state.raw<Schemas['EvidenceKind'][]>([])
  problem = $state.raw<Refused | null>(null)
  /** What is said of each candidate and reported document, by the id of its entry or report. */
  verdicts = $state.raw<Record<string, VerdictForm>>({})
  /** The question whose camera or fields are shown in place of the whole form. */
  answering = $state<Question | null>(null)
  /** How many searches in a row had a photo of the traveller and still asked for one. */
  failedPhotos = $state(0)
  /** Whether the camera was open for this traveller, or a photo has failed: a search without a photo then lacks something. */
  expectsFace = false
  /** Whether the last search had a poor photo, or lacked the one that was expected. */
  isFaceUnchecked = $state(false)
  /** The photo that a search took from the camera by itself. */
  private frame: Photo | null = null
  /** The frame that the officer has said to show the traveller, and the function that takes his answer while he is asked. */
  private seenFrame: Photo | null = null
  answerFrame = $state.raw<((isTraveller: boolean) => void) | null>(null)
  /** For each answer about this traveller, the latest first, the function that takes it out of the form again. */
  private undoAnswers: (() => void)[] = []
  /** Whom the lead was searched for. */
  private leadIdentity = { name: '', number: '', zone: '' }
  private call: AbortController | null = null
  /** A photo that is being made, which takes a cheap tablet a moment. */
  coming: Promise<Photo> | null = null
  private usual = ''
  /** What the form holds has been searched, as it stood here: a scan is then somebody else's. */
  private searched: { photo: Photo | null; portrait: Photo | null; typed: string } | null = null

  get busy() {
    return this.state === 'sending' || this.state === 'waiting'
  }

  /** Whether the last search ended in a question. It stays open until another search has an answer. */
  get hasOpenQuestion() {
    return this.lead?.outcome === 'need_more' || this.needsRetake
  }

  /** Whether nobody was found, but the face is still to be checked. */
  get needsRetake() {
    return this.lead?.outcome === 'none' && this.isFaceUnchecked && !this.unanswerable.includes('photo')
  }

  /** The questions that the traveller could not answer, and has not answered since. */
  get unanswerable(): Question[] {
    return this.declined.filter(({ question, held }) => [held, ''].includes(this.readAnswer(question))).map(({ question }) => question)
  }

  /** Whether the lead's name or document was replaced without being asked for, so that the form may hold somebody else. */
  private get isTypedOver() {
    const fields = ['name', 'number', 'zone'] as const
    return !this.answering && fields.some((field) => !isCorrection(this.leadIdentity[field], this[field]))
  }

  /** The date that a place of birth is sent with: the typed one, or else the one that the node read in the lines. */
  get knownBirth(): Schemas['ProbeBirth'] | undefined {
    if (this.birth) return { date: this.birth }
    return this.zone === this.leadIdentity.zone && this.lead?.mrz?.birth?.date ? this.lead.mrz.birth : undefined
  }

  /** The reading that the lines in the form came from; null once they have been changed by hand. */
  get currentReading() {
    return this.reading && (!this.reading.zone || this.reading.zone === this.zone) ? this.reading : null
  }

  /** All that was typed beside the document's lines, as one text. */
  private get typed() {
    return [this.name, this.birth, this.number, this.issuer, this.nationality, this.sex, this.father, this.mother, this.place]
      .join('\n').trim()
  }

  /** Whether the form holds anything beside the document's lines, and has not been searched. */
  get unsearched() {
    return !this.searched && Boolean(this.photo || this.portrait || this.coming || this.typed)
  }

  /** Whether something was typed since the last search. */
  get amended() {
    return Boolean(this.searched && this.typed && this.typed !== this.searched.typed)
  }

  /** The verdicts that are still to be given on the candidates who pass the threshold, and on reported documents. */
  get undecided() {
    const ids = this.lead && session.may('verdicts.give') ? listReferable(this.lead) : []
    return ids.flatMap((id) => this.verdicts[id] ?? []).filter((form) => !form.treated && !form.sending)
  }

  /** The ticket under which the traveller waits for the second line. */
  get ticket() {
    const waiting = Object.values(this.verdicts).filter((form) => form.status === 'possible')
    return waiting.map((form) => form.record?.stop?.ticket ?? form.joined?.ticket).find(Boolean)
  }

  get birth() {
    const known = [this.month, this.day].map(dropZeros).filter(Boolean)
    return [completeYear(this.year), ...known.map((part) => part.padStart(2, '0'))].filter(Boolean).join('-')
  }

  /** A date that the calendar has, or none at all. */
  get goodBirth() {
    const [y, m, d] = [completeYear(this.year).trim(), dropZeros(this.month), dropZeros(this.day)]
    if (!y && !m && !d) return true
    if (!/^(18|19|20)\d\d$/.test(y ?? '') || (d && !m)) return false
    const [month, day] = [Number(m || 1), Number(d || 1)]
    const then = new Date(Date.UTC(Number(y), month - 1, day))
    return then.getUTCMonth() === month - 1 && then.getUTCDate() === day
  }

  get empty() {
    return !this.photo && !this.portrait && !this.zone.trim() && !this.name.trim() && !this.number.trim()
  }

  /** Takes a photo once it is made, unless its traveller has gone by then. Rejects when it is no picture. */
  async take(photo: Promise<Photo>) {
    this.coming = photo
    const made = await photo.catch((e: unknown) => {
      if (this.coming === photo) this.coming = null
      throw e
    })
    if (this.coming !== photo) return URL.revokeObjectURL(made.url)
    this.coming = null
    // The face is cut out while the officer types or scans.
    made.cutout ??= cutOutFace(made.bytes)
    this.show(made)
  }

  /** Takes a photo that the officer did not choose. Like an answer, it goes when the name or the document is changed. */
  async takeFrame(frame: Promise<Photo>) {
    await this.take(frame)
    this.frame = await frame
  }

  /** Takes the document's photo as `take` does the traveller's. */
  async takePortrait(photo: Promise<Photo>) {
    this.portraitComing = photo
    const made = await photo
    if (this.portraitComing !== photo) return URL.revokeObjectURL(made.url)
    this.showPortrait(made)
  }

  /** Puts a reading in the form as a reader's lines are, unless its traveller has gone by then. Gives it if it was taken. */
  async takeReading(coming: Promise<DocumentReading>) {
    this.readingComing = coming
    try {
      const reading = await coming
      if (this.readingComing !== coming) {
        if (reading.portrait) URL.revokeObjectURL(reading.portrait.url)
        return null
      }
      this.takeScan(reading.zone || (this.searched ? '' : this.zone))
      if (reading.portrait) this.showPortrait(reading.portrait)
      return (this.reading = reading)
    } finally {
      if (this.readingComing === coming) this.readingComing = null
    }
  }

  showPortrait(photo: Photo | null) {
    this.changed()
    if (this.portrait) URL.revokeObjectURL(this.portrait.url)
    this.portrait = photo
    this.portraitComing = this.portraitFace = this.problem = null
  }

  /** Waits until the photos that are being made are there, or have failed. */
  async waitForPhotos() {
    await Promise.allSettled([this.coming, this.portraitComing, this.readingComing])
  }

  /** What is asked has changed: an answer that is here, or still comes, is to something else. */
  changed() {
    if (this.state === 'sending') this.cancel()
    if (this.state === 'answered') this.edit()
  }

  /** Takes one of several faces: what is asked of another one is given up. */
  choose(face: Schemas['Box']) {
    if (face !== this.face) this.changed()
    this.face = face
  }

  show(photo: Photo | null) {
    this.changed()
    if (this.photo) URL.revokeObjectURL(this.photo.url)
    this.photo = photo
    this.boxes = []
    this.face = null
    this.problem = null
  }

  /** Gives what the form holds for a question, as one text. */
  readAnswer(question: Question): string {
    const parts = {
      photo: [this.photo?.url], parents: [this.father, this.mother], birthplace: [this.place],
      birth: [this.birth, this.zone], name: [this.name, this.zone], document: [this.number, this.zone],
    }
    return parts[question].join('\n').trim()
  }

  /** Notes that the traveller cannot answer a question any better than the form does. */
  decline(question: Question) {
    const others = this.declined.filter((other) => other.question !== question)
    this.declined = [...others, { question, held: this.readAnswer(question) }]
  }

  /** Opens the camera or the fields for a question. All else that was scanned or typed stays. */
  beginAnswer(question: Question) {
    const before = Object.fromEntries(answerFields[question].map((field) => [field, this[field]]))
    const { fromDocument } = this
    this.undoAnswers.unshift(() => (question === 'photo' ? this.dropPhoto() : Object.assign(this, before, { fromDocument })))
    if (question === 'photo') this.dropPhoto()
    this.answering = question
    this.state = 'form'
  }

  /** Goes back to the question, without what was entered for it. */
  cancelAnswer() {
    this.undoAnswers.shift()?.()
    this.answering = this.problem = null
    this.state = 'answered'
  }

  /** Drops the answers when a field that says who the traveller is was changed by hand, since it may now be somebody else. */
  dropAnswers(changed: 'name' | 'number' | 'zone') {
    const text = this[changed]
    for (const undo of this.undoAnswers.splice(0)) undo()
    if (this.photo && this.photo === this.frame) this.dropPhoto()
    this[changed] = text
    this.declined = []
    if (this.searched) this.fromDocument = []
    this.failedPhotos = 0
  }

  private dropPhoto() {
    this.coming = null
    this.show(null)
  }

  /** Forgets the traveller; purpose and reason stay, as long as the same person works. */
  clear() {
    this.dropPhoto()
    this.showPortrait(null)
    this.clearAllButPhotos()
  }

  /** Puts a reader's lines in the form. They join what has not been searched yet, and replace all that has unless they were asked for. */
  takeScan(zone: string) {
    const isAnswer = this.answering === 'document'
    // A photo that was taken while a question was open is the last traveller's, also if it was never searched.
    if ((this.hasOpenQuestion || this.answering) && !isAnswer) this.clear()
    // The portrait of a document that was read before may be another person's.
    if (this.portrait && this.portrait === this.reading?.portrait) this.showPortrait(null)
    this.reading = this.readingComing = null
    if (this.searched && !isAnswer) {
      if (this.photo === this.searched.photo) this.show(null)
      if (this.portrait && this.portrait === this.searched.portrait) this.showPortrait(null)
      this.clearAllButPhotos()
    }
    this.problem = null
    this.anyway = false
    this.zone = zone
  }

  /** Removes a document's lines from a field that is not meant for them, and gives them. Gives '' if no field has any. */
  cutMisplacedZone(): string {
    for (const field of ['name', 'number', 'father', 'mother', 'place', 'reason'] as const) {
      const text = this[field]
      const start = findZone(text)
      if (start < 0) continue
      this[field] = text.slice(0, start).trim()
      return text.slice(start)
    }
    return ''
  }

  private clearAllButPhotos() {
    this.cancel()
    this.searched = this.reading = this.readingComing = null
    this.zone = this.name = this.day = this.month = this.year = this.number = ''
    this.father = this.mother = this.place = this.issuer = this.nationality = this.sex = ''
    this.anyway = false
    this.lead = this.answering = null
    this.undoAnswers = []
    this.declined = []
    this.fromDocument = []
    skipQuestion()
    this.failedPhotos = 0
    this.expectsFace = this.isFaceUnchecked = false
    this.asked = []
    leaveForms(Object.values(this.verdicts))
    this.verdicts = {}
    this.state = 'form'
  }

  wipe() {
    this.clear()
    this.reason = ''
    this.purpose = ''
  }

  /** The part of a search that holds the document's lines. */
  private requestZone(): Pick<Schemas['MatchRequest'], 'mrz' | 'chip'> {
    const [lines, reading] = [zoneLines(this.zone), this.currentReading]
    if (!lines.length) return {}
    if (reading?.chip?.dg1) return { chip: { dg1: reading.chip.dg1, accept_errors: this.anyway } }
    // The node warns of doubts when it gets other readings, so the lines stand in for them if there are none.
    const others = reading?.otherReadings.length ? reading.otherReadings : [lines]
    return { mrz: { lines, accept_errors: this.anyway, ...(reading?.doubts.length && { other_readings: others }) } }
  }

  private request(usual: string): Schemas['MatchRequest'] {
    const [father, mother, place] = [this.father.trim(), this.mother.trim(), this.place.trim()]
    const [issuer, nationality] = [this.issuer, this.nationality].map((code) => code.trim().toUpperCase())
    const fromDocument = this.fromDocument.filter((field) => (field === 'parents' ? father || mother : place && this.knownBirth))
    return {
      purpose: this.purpose || usualPurpose(), reason: this.reason.trim() || usual,
      ...this.requestZone(),
      ...(this.name.trim() && { names: [{ full: this.name.trim() }] }),
      ...((this.birth || place) && this.knownBirth && { birth: { ...this.knownBirth, ...(place && { place }) } }),
      ...((father || mother) && { parents: { father, mother } }),
      ...(this.number.trim() && { documents: [{ number: this.number.trim(), ...(issuer && { issuer }) }] }),
      ...(nationality && { nationality }),
      ...(this.sex && { sex: this.sex }),
      ...(fromDocument.length && { from_document: fromDocument }),
      ...(this.unanswerable.length && { cannot_answer: this.unanswerable.map((question) => `${question}_of_traveller` as const) }),
    }
  }

  private async send(body: Schemas['MatchRequest'], signal: AbortSignal, live: Photo | null): Promise<Schemas['Lead']> {
    const photos = ([[live, this.face, 'live'], [this.portrait, this.portraitFace, 'document']] as const)
      .flatMap(([photo, face, source]) => (photo ? [{ photo, face, source }] : []))
    return sendMatch(body, photos, signal, (bytes) => (this.upload = bytes ? { bytes, since: Date.now() } : null))
  }

  /** Asks whether the frame shows the traveller, and gives the lead that counts. A search that is given up meanwhile skips both. */
  private async askAboutFrame(withFrame: Schemas['Lead'], byPapers: Schemas['Lead'], call: AbortController) {
    const held = [withFrame, byPapers].map((lead) => holdLead(lead, listReferable(lead)))
    playOutcome('need_more')
    const isTraveller = await new Promise<boolean>((answer) => (this.answerFrame = answer))
    this.answerFrame = null
    if (this.call !== call) held.forEach((one) => one.skip())
    else if (isTraveller) this.seenFrame = this.photo
    else {
      // The bystander may be listed himself.
      if (withFrame.outcome === 'refer' && findsMore(withFrame, byPapers)) held[0]!.skip()
      URL.revokeObjectURL(this.photo!.url)
      this.photo = null
    }
    held.forEach((one) => one.release())
    return isTraveller ? withFrame : byPapers
  }

  /** Searches. usual is the reason that counts when none was typed. */
  async search(usual = this.usual) {
    this.cancel()
    leaveForms(Object.values(this.verdicts))
    this.upload = null
    this.usual = usual
    this.problem = null
    this.state = 'sending'
    this.searched = { photo: this.photo, portrait: this.portrait, typed: this.typed }
    const call = (this.call = new AbortController())
    const late = setTimeout(() => call.abort(), patience)
    try {
      const begun = performance.now()
      const request = this.request(usual)
      let lead = await this.send(request, call.signal, this.photo)
      const isUnseen = this.photo && this.photo === this.frame && this.photo !== this.seenFrame && !this.face
      const byPapers = isUnseen && mayHaveRuledOut(lead, request) ? await this.send(request, call.signal, null) : lead
      if (this.call !== call) return
      this.took = performance.now() - begun + (this.photo?.took ?? 0)
      if (findsMore(byPapers, lead)) lead = await this.askAboutFrame(lead, byPapers, call)
      if (this.call !== call) return
      // A cover near the limit may show in the viewfinder's frame and not in the photo.
      if (this.photo?.cue && !findPhotoCue(lead)) lead.cues.push({ code: this.photo.cue, reason: '' })
      this.asked = this.kinds(request, lead)
      this.verdicts = createVerdicts(lead, { request, photo: this.photo, face: this.face, portrait: this.portrait })
      this.countFailedPhoto(lead)
      // Papers with a poor portrait are checked as well as papers without one.
      const reliesOnFace = this.photo || !this.asked.some((kind) => kind === 'name' || kind === 'document')
      this.isFaceUnchecked = Boolean(reliesOnFace && findPhotoCue(lead)) || (this.expectsFace && !this.photo)
      this.expectsFace ||= this.isFaceUnchecked
      if (this.isTypedOver) skipQuestion()
      noteQuestion(lead)
      this.lead = lead
      this.leadIdentity = { name: this.name, number: this.number, zone: this.zone }
      this.answering = null
      this.state = 'answered'
      playOutcome(readOutcome(lead, this.isFaceUnchecked))
    } catch (e) {
      if (this.call !== call) return
      this.failed(e)
    } finally {
      clearTimeout(late)
    }
  }

  private countFailedPhoto(lead: Schemas['Lead']) {
    if (!listQuestions(lead).includes('photo')) this.failedPhotos = 0
    else if (this.photo) this.failedPhotos++
  }

  private failed(e: unknown) {
    if (e instanceof Unreachable) {
      this.state = 'waiting'
      session.silent()
      void session.look()
      return
    }
    if (!(e instanceof Refused)) throw e
    this.state = 'form'
    if (!this.lead) this.searched = null
    if (e.problem.code === 'unauthenticated') return session.ended()
    if (this.photo && this.photo === this.frame && e.problem.code.startsWith('face_engine')) {
      // An open camera must not keep the papers from being searched.
      this.dropPhoto()
      if (!this.empty) return void this.search()
    }
    this.problem = e
    if (!this.portraitRefused) this.boxes = e.problem.boxes ?? []
    else if (e.problem.boxes?.[0] && !this.portraitFace) {
      // Many documents repeat the portrait as a small ghost image. The largest face comes first.
      this.portraitFace = e.problem.boxes[0]
      void this.search()
    } else if (this.portrait === this.reading?.portrait && this.zone.trim()) {
      // A poor portrait must not keep the lines from being searched.
      this.showPortrait(null)
      void this.search()
    }
  }

  /** Whether the node refused the document's photo, which is sent after the traveller's. */
  get portraitRefused() {
    const pointer = `/photos/${this.photo ? 1 : 0}`
    return Boolean(this.portrait && this.problem?.problem.errors?.some((field) => field.pointer?.startsWith(pointer)))
  }

  private kinds(request: Schemas['MatchRequest'], lead: Schemas['Lead']): Schemas['EvidenceKind'][] {
    const zone = lead.mrz
    const hasCue = (code: string) => lead.cues.some((cue) => cue.code === code)
    // Of two photos, one may have been compared.
    const skippedFaces = hasCue('face_search_off') || (hasCue('face_not_compared') && !lead.faces.length)
    const has: [Schemas['EvidenceKind'], unknown][] = [
      ['face', (this.photo || this.portrait) && !skippedFaces],
      ['name', this.name.trim() || zone?.surname || zone?.given],
      ['birth', this.birth || zone?.birth?.date], ['document', this.number.trim() || zone?.number],
      ['parents', request.parents && !this.unanswerable.includes('parents')],
      ['birth_place', request.birth?.place && !this.unanswerable.includes('birthplace')],
      ['sex', this.sex], ['nationality', this.nationality.trim()],
    ]
    return has.filter(([, is]) => is).map(([kind]) => kind)
  }

  /** The node answers again: what waited is sent, once. */
  resume() {
    if (this.state === 'waiting') void this.search()
  }

  /** Gives up a search that is under way or waits. */
  cancel() {
    const call = this.call
    this.call = null
    call?.abort()
    this.answerFrame?.(false)
    if (this.state !== 'answered') this.state = 'form'
  }

  /** Back to what was typed. */
  edit() {
    leaveForms(Object.values(this.verdicts))
    this.state = 'form'
  }
}

export const traveller = new Traveller()
