import type { Camera } from './camera.svelte'
import type { Form } from './form.svelte'
import { answerFields, type Question } from './question'

/** What one traveller was asked after a search, and what came of it. */
export class Interview {
  /** The question whose camera or fields are shown in place of the whole form. */
  answering = $state<Question | null>(null)
  /** How many searches in a row had a photo of the traveller and still asked for one. */
  failedPhotos = 0
  /** Whether the camera was open for this traveller, or a photo has failed: a search without a photo then lacks something. */
  expectsFace = false
  /** The questions that the traveller could not answer, each with what the form held for it then. */
  private declined = $state.raw<{ question: Question; held: string }[]>([])
  /** For each answer, the latest first, the function that takes it out of the form again. */
  private undoAnswers: (() => void)[] = []

  constructor(private readonly form: Form, private readonly camera: Camera) {}

  /** The questions that the traveller could not answer, and has not answered since. */
  get unanswerable(): Question[] {
    return this.declined.filter(({ question, held }) => [held, ''].includes(this.readAnswer(question))).map(({ question }) => question)
  }

  /** Gives what the form holds for a question, as one text. */
  readAnswer(question: Question): string {
    const { father, mother, place, birth, name, number, zone } = this.form
    const parts = {
      photo: [this.camera.photo?.url], parents: [father, mother], birthplace: [place],
      birth: [birth, zone], name: [name, zone], document: [number, zone],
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
    const { form, camera } = this
    const before = Object.fromEntries([...answerFields[question], 'fromDocument' as const].map((field) => [field, form[field]]))
    this.undoAnswers.unshift(() => (question === 'photo' ? camera.dropPhoto() : Object.assign(form, before)))
    if (question === 'photo') camera.dropPhoto()
    this.answering = question
  }

  /** Takes what was entered for the open question out of the form. */
  cancelAnswer() {
    this.undoAnswers.shift()?.()
    this.answering = null
  }

  /** Drops the answers when a field that says who the traveller is was changed by hand, since it may now be somebody else. */
  dropAnswers(changed: 'name' | 'number' | 'zone') {
    const text = this.form[changed]
    for (const undo of this.undoAnswers.splice(0)) undo()
    if (this.camera.hasFrame) this.camera.dropPhoto()
    this.form[changed] = text
    this.declined = []
    this.failedPhotos = 0
  }
}
