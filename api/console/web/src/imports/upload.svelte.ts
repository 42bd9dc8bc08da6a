import { base64 } from '../camera/photo'
import { answer, api, Refused, refuseFields, type Schemas, Sending } from '../office/kit'
import { save } from '../audit/log/save'
import { explain, type Finding, nameField } from './findings'
import { nameBatch } from './ids'
import type { Kind } from './kinds'
import { findMeanings, isAnswered, type Meaning } from './meanings'
import { noPhotos, openPhotos } from './photos'
import { Run } from './run.svelte'

type Reading = Schemas['ListReading']

/** The size of the largest list that a node reads. */
const maxFileBytes = 32 << 20
const workbookType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'

/** Stands for every sheet. No sheet's name may hold this sign. */
export const allSheets = '*'

/** A chosen file, the answers to the node's questions about it, and how the node read it. */
export class Upload {
  sheet = $state('')
  /** Whether all persons of another service's list are taken, or those whose ids fit the patterns in `only`. */
  persons = $state('only')
  only = $state('')
  dateOrder = $state('')
  /** The values for lines that lack a field, and the fields that the node has asked for. */
  settings = $state<Record<string, string>>({})
  asked = $state.raw<string[]>([])
  /** The corrected columns, by their number. */
  columns = $state<Record<string, string>>({})
  meanings = $state<Meaning[]>([])
  photos = $state.raw(noPhotos)
  /** The list of which the file is an edition: one that the node has, or a new one. Without either, the node proposes one. */
  knownSource = $state('')
  newSource = $state('')
  /** The file holds only additions or corrections. */
  partial = $state(false)
  /** Reads the file without what that list remembers. */
  forget = $state(false)
  /** Whether held persons are wanted, by the id of the question. */
  wanted = $state.raw<Record<string, boolean>>({})

  reading = $state.raw<Reading | null>(null)
  /** Why the file, or a zip of photos, can't be read. */
  refusal = $state.raw<Finding | null>(null)
  /** The node has asked which persons to take. */
  isPublicList = $state(false)
  run = $state.raw<Run | null>(null)
  readonly sending = new Sending()
  /** The file in memory. A browser refuses to read a file again that was changed on the disk meanwhile. */
  private content: Promise<Blob>
  /** Sets this import of persons apart from an earlier one of the file, which may have been undone. The node recognises who is listed. */
  private readonly salt = crypto.randomUUID()

  constructor(readonly kind: Kind, readonly file: File) {
    this.content = file.size > maxFileBytes ? Promise.resolve(file) : file.arrayBuffer().then((bytes) => new Blob([bytes]))
    this.settings = Object.fromEntries(kind.listSettings().map(({ key }) => [key, '']))
  }

  get source() {
    return this.newSource.trim() || this.knownSource
  }

  /** Reads the file as an edition of the chosen list. What the form has only proposed gives way to what the list remembers. */
  readSource(name: string, forget: boolean) {
    this.knownSource = name
    this.forget = forget
    for (const { key, proposed } of this.kind.listSettings()) if (this.settings[key] === proposed) this.settings[key] = ''
    this.asked = this.asked.filter((key) => this.settings[key])
    return this.read()
  }

  /** The lines that name a photo that is not among the chosen ones. */
  get missingPhotos() {
    return this.reading?.problems.filter(({ code }) => code === 'photos_not_given' || code === 'photo_missing') ?? []
  }

  /** Has the node read the file with the answers so far. It returns undefined when that failed or was given up. */
  async read(): Promise<Reading | undefined> {
    this.sending.cancel()
    this.refusal = this.file.size > maxFileBytes ? { line: 0, code: 'list_too_large', detail: '' } : null
    if (this.refusal) return
    const reading = await this.sending.run('read', (_, signal) => this.post(signal))
    if (reading) this.show(reading)
    else this.placeRefusal()
    return reading
  }

  /** Reads another sheet, whose columns and words have nothing to do with the last one's. */
  readSheet(name: string) {
    this.sheet = name
    this.columns = {}
    this.meanings = []
    return this.read()
  }

  /** Names a column in a request. A file may hold several tables, whose columns have the same numbers but other headers. */
  findKey({ column, header }: Schemas['ListColumn']) {
    const numbers = this.reading!.columns.map((one) => one.column)
    return numbers.some((number, i) => numbers.indexOf(number) < i) && header !== `column ${column}` ? header : `${column}`
  }

  /** Says what a column holds. Without a field, the node decides again. */
  assign(column: Schemas['ListColumn'], field: string) {
    if (field) this.columns[this.findKey(column)] = field
    else delete this.columns[this.findKey(column)]
  }

  async addPhotos(files: File[]) {
    try {
      this.photos = await openPhotos(files, this.photos)
    } catch {
      this.refusal = { line: 0, code: 'zip_unreadable', detail: '' }
      return
    }
    await this.read()
  }

  /** Reads the file and starts the dry run, unless a question is open or the user has not yet seen one. */
  async check() {
    const seen = this.listQuestions()
    const reading = await this.read()
    if (!reading) return
    const unanswered = this.listUnanswered()
    const overlooked = unanswered.filter((pointer) => seen.includes(pointer))
    if (overlooked.length) this.sending.problem = refuseFields(overlooked.map((pointer) => ({ pointer, code: 'required' })))
    if (reading.question || unanswered.length || this.listQuestions().some((question) => !seen.includes(question))) return

    const { kind, photos, sheet } = this
    const job = await this.sending.run('cluster', async (_, signal) => ({
      kind, reading, photos, label: this.file.name.slice(0, 200),
      batch: await nameBatch(kind.name, await this.content, kind.name === 'entries' ? this.salt + sheet : sheet),
      replan: (refused: number[], later: AbortSignal) => this.post(later, { refused, ...this.holdProposal(reading) }),
      country: (await answer(api.GET('/v1/cluster', { signal }))).origin.country,
    }))
    if (!job) return
    this.run = new Run(job)
    await this.run.check()
  }

  /** Makes the plan again with other answers. If that fails, the form says why, and the outdated plan can't be written. */
  async answerHolds(wanted = this.wanted) {
    const outdated = this.run
    this.wanted = wanted
    await this.check()
    if (this.run === outdated) this.run = null
  }

  /** Saves a workbook of the rejected rows, with the reasons in the user's language. */
  async saveRejected(problems: Finding[]) {
    const rejected = problems.slice(0, 100_000).map((problem) => ({
      line: problem.line, field: nameField(problem.field).slice(0, 200), detail: explain(problem).slice(0, 1000),
    }))
    const reading = await this.sending.run('rejected', (_, signal) => this.post(signal, { rejected, ...this.holdProposal(this.reading) }))
    if (!reading?.rejected_rows) return
    const bytes = Uint8Array.from(atob(reading.rejected_rows), (letter) => letter.charCodeAt(0))
    save(new Blob([bytes], { type: workbookType }), `${this.file.name.replace(/\.\w+$/, '')}.rejected.xlsx`)
  }

  /** Gives up whatever is under way. */
  cancel() {
    this.sending.cancel()
    this.run?.stop()
  }

  /** Asks for the list that the node has proposed, whatever has been written since. */
  private holdProposal(reading: Reading | null): Partial<Schemas['ListRequest']> {
    const proposal = reading?.proposal
    return proposal ? { source: proposal.name, partial: this.partial || proposal.partial, forget: this.forget || !proposal.size } : {}
  }

  private async post(signal: AbortSignal, findings?: Partial<Schemas['ListRequest']>): Promise<Reading> {
    const body: Schemas['ListRequest'] = {
      kind: this.kind.name,
      file_name: this.file.name.slice(0, 200),
      ...(this.sheet === allSheets ? { all_sheets: true } : { sheet: this.sheet || undefined }),
      source: this.source || undefined,
      forget: this.forget || undefined,
      partial: this.partial || undefined,
      wanted: this.wanted,
      date_order: (this.dateOrder as Schemas['DateOrder']) || undefined,
      ...(this.persons === 'all' ? { all: true } : { only: this.only.split(/[\s;,]+/).filter(Boolean) }),
      set: Object.fromEntries(Object.entries(this.settings).filter(([, value]) => value.trim())),
      columns: { ...this.columns },
      values: Object.fromEntries(this.meanings.filter(isAnswered).map(({ text, meaning }) => [text.trim(), meaning.trim()])),
      photo_files: [...this.photos.keys()],
      ...findings,
      file: await base64({ bytes: await this.content }),
    }
    return answer(api.POST('/v1/imports/read', { body, signal }))
  }

  private show(reading: Reading) {
    this.reading = reading
    this.isPublicList ||= reading.question?.code === 'persons_unchosen'
    // A role such as "cook" is no category, so its persons need one for all lines in case they turn out to be wanted.
    const lacksCategory = reading.problems.some(({ code }) => code === 'category_unknown')
    const missing = [...(reading.missing ?? []), ...(lacksCategory ? ['category'] : [])].filter((key) => !this.asked.includes(key))
    for (const { key, proposed = '' } of this.kind.listSettings()) if (missing.includes(key)) this.settings[key] ||= proposed
    this.asked = [...this.asked, ...missing]
    if (!reading.question) this.meanings = [...this.meanings.filter(isAnswered), ...findMeanings(this.kind, reading.problems)]
  }

  /** Moves the node's refusal of a setting to its field, and any other refusal of the file into `refusal`. */
  private placeRefusal() {
    const refused = this.sending.problem
    if (!(refused instanceof Refused) || !refused.problem.code.startsWith('list_')) return
    const { code = '', detail = '' } = refused.problem.errors?.[0] ?? {}
    const key = this.kind.listSettings().find((setting) => detail.startsWith(`${setting.key}: `))?.key
    this.sending.problem = key ? refuseFields([{ pointer: `/set/${key}`, code, detail }]) : null
    if (!key) this.refusal = { line: 0, code: refused.problem.code === 'list_too_large' ? 'list_too_large' : code, detail }
  }

  /** Lists the fields of the form without which no line is checked, by their pointers. */
  private listUnanswered(): string[] {
    const { question, missing = [], columns = [] } = this.reading ?? {}
    return [
      ...(question?.code === 'sheet_ambiguous' ? ['/sheet'] : []),
      ...(question?.code === 'persons_unchosen' ? ['/only'] : []),
      ...(columns.some((column) => column.date_order_by === 'open') ? ['/date_order'] : []),
      ...missing.map((key) => `/set/${key}`),
    ]
  }

  /** Names everything that the screen asks about, including what may stay unanswered at the cost of some lines. */
  private listQuestions(): string[] {
    return [
      ...this.listUnanswered(),
      ...this.asked.map((key) => `/set/${key}`),
      ...this.meanings.filter((meaning) => !isAnswered(meaning)).map(({ problem, lines }) => `${problem?.field}/${lines.join()}`),
      ...(this.missingPhotos.length ? ['photos'] : []),
    ]
  }
}
