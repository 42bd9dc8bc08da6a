import { AlertWatch } from '../list/alerts/watch.svelte'
import { answer, api, type Schemas, Sending, t } from '../office/kit'
import { Departures } from './departures.svelte'
import { listFaces } from './faces'
import { dropRejected, type Finding, listRejections } from './findings'
import { deriveId } from './ids'
import type { Kind, Line } from './kinds'
import type { PhotoFiles } from './photos'

type ListLine = Schemas['ListLine']
/** What a run imports. country is the cluster's, with which every id begins. */
type Job = {
  kind: Kind; batch: string; label: string; country: string; reading: Schemas['ListReading']; photos: PhotoFiles
  /** Has the node make the plan again, knowing which lines it has refused. */
  replan: (refused: number[], signal: AbortSignal) => Promise<Schemas['ListReading']>
}
/** A line that is ready to be sent. photoIndexes says which of the line's photos each of its faces is. */
type Prepared = { original: ListLine; line: Line; photoIndexes: number[]; bytes: number }

// The limits of one request. The node takes 8 MiB, and needs time for each photo.
const maxLines = 100
const maxPhotos = 10
const maxBytes = 7 << 20

/** The node can name at least so many of those who are gone, unless the list remembers very many answers. */
const manyGone = 100

const measure = (value: unknown) => new Blob([JSON.stringify(value)]).size

/** One import: first all lines are checked, then the good ones are written. It goes on while another screen is open. */
export class Run {
  phase = $state<'ready' | 'checking' | 'checked' | 'writing' | 'stopped' | 'written'>('ready')
  done = $state(0)
  total = $state(0)
  /** The lines that are new or changed, and those that are stored already. */
  good = $state(0)
  unchanged = $state(0)
  /** Why lines are left out, by the reader or by the node's checks. */
  problems = $state.raw<Finding[]>([])
  warnings = $state.raw<Finding[]>([])
  /** The photos that are left out. Their lines are written without them. */
  refusedPhotos = $state.raw<(Finding & { photoIndex: number })[]>([])
  /** What the node said of each line. It is complete once a pass has ended. */
  readonly results: Record<number, Schemas['ImportResult']> = {}
  /** The names in the other entries of which the results speak, by id. */
  readonly names: Record<string, string> = {}
  /** Who is gone, as the node has decided. It is undefined until a pass has ended. */
  departures = $state.raw<Departures>()
  /** Whether the list has remembered this import's settings, and what it has left to decide. */
  memory = $state<'' | 'kept' | 'lost'>('')
  readonly sending = new Sending()
  readonly alerts = new AlertWatch()
  /** By line, how many of its earlier records were withdrawn. */
  private withdrawals: Record<number, number> = {}
  /** Goes up with each start and stop, so that a pass that was stopped notices it. */
  private pass = 0

  constructor(readonly job: Job) {}

  get busy() {
    return this.phase === 'checking' || this.phase === 'writing'
  }

  get hasBegun() {
    return ['writing', 'stopped', 'written'].includes(this.phase)
  }

  /** The entries that are still listed, and whose rows say that the search is over. */
  get stated() {
    return this.departures?.open.filter(({ stated }) => stated) ?? []
  }

  /** The lines that this import has written before, and whose records were withdrawn since, as by an undo. */
  get withdrawn() {
    const codes = ['bad_transition', 'entry_withdrawn', 'entry_erased']
    return this.phase === 'checked' ? this.problems.filter((problem) => codes.includes(problem.code ?? '')) : []
  }

  /** Checks every line and writes nothing. */
  check() {
    this.problems = this.job.reading.problems
    this.warnings = this.job.reading.warnings
    this.refusedPhotos = []
    return this.sendLines(this.job.reading.lines, true)
  }

  /** Checks every line again, with new records in the place of withdrawn ones. */
  replaceWithdrawn() {
    for (const { line } of this.withdrawn) this.withdrawals[line] = (this.withdrawals[line] ?? 0) + 1
    return this.check()
  }

  /** Writes the lines that were found good. After a stop it starts again, and what is written stays unchanged. */
  write() {
    return this.sendLines(dropRejected(this.job.reading.lines, this.problems), false)
  }

  stop() {
    this.pass++
    this.sending.cancel()
    if (this.busy) this.phase = this.phase === 'checking' ? 'ready' : 'stopped'
  }

  private async sendLines(lines: ListLine[], dryRun: boolean) {
    const pass = ++this.pass
    const { kind, batch, label } = this.job
    this.phase = dryRun ? 'checking' : 'writing'
    this.total = lines.length
    this.done = this.good = this.unchanged = 0
    const watched = !dryRun && kind.name === 'entries'
    if (watched) await this.alerts.begin()
    for (let waiting = lines; waiting.length; ) {
      const part = await this.preparePart(waiting)
      if (pass !== this.pass) return
      const request = [batch, dryRun, part.map(({ line, photoIndexes }) => [line.id, photoIndexes])]
      const report = await this.sending.run(request, (key, signal) =>
        kind.send({ batch, label, lines: part.map(({ line }) => line), dryRun, key, signal }))
      if (pass !== this.pass) return
      if (!report) return this.stop()
      const again = this.recordResults(part, report, dryRun)
      waiting = [...again, ...waiting.slice(part.length)]
      this.done = lines.length - waiting.length
    }
    if (pass !== this.pass) return
    const { gone, withdrawal, source = '' } = this.job.reading
    this.departures = new Departures({ batch, source, gone, withdrawal })
    if (!dryRun) await this.rememberSettings()
    if (!dryRun && pass === this.pass) await this.withdrawStated()
    if (pass !== this.pass) return
    this.phase = dryRun ? 'checked' : 'written'
    if (watched) await this.alerts.end()
  }

  /** Ends the entries whose rows say so. One on which somebody waits or is held is left for a question. */
  private async withdrawStated() {
    if (!this.stated.length) return
    const stops = await this.sending.run('stops', (_, signal) => answer(api.GET('/v1/stops', { signal })))
    const free = this.stated.filter(({ entry_id }) => stops?.items.every((stop) => stop.entry_id !== entry_id))
    if (!free.length) return
    await this.departures?.withdraw(this.sending, free, t('leaving.reason', { file: this.job.label }), free.length)
    await this.closeDepartures()
  }

  /** Tells the node once everybody who is gone is decided. It may have counted more of them than it could name. */
  async closeDepartures() {
    const { departures } = this
    if (departures && !departures.open.length && departures.all.length > manyGone) await departures.keep(new Sending())
  }

  /** Stores how the file was read, for the list's next edition, and what is left to decide. */
  async rememberSettings() {
    const { batch, reading, replan } = this.job
    if (!reading.source) return
    const refused = Object.values(this.results).filter(({ outcome }) => outcome === 'rejected').map(({ line }) => line)
    const stored = await new Sending().run('settings', async (_, signal) => {
      const { settings } = refused.length ? await replan(refused, signal) : reading
      const request = { params: { path: { batch } }, body: { name: reading.source!, settings }, signal }
      return !settings || answer(api.POST('/v1/imports/{batch}/source', request))
    })
    this.memory = stored ? 'kept' : 'lost'
  }

  /** Prepares as many of the first lines as fit into one request. */
  private async preparePart(lines: ListLine[]): Promise<Prepared[]> {
    const part: Prepared[] = []
    let [bytes, photos] = [0, 0]
    for (const line of lines.slice(0, maxLines)) {
      const prepared = await this.prepareLine(line)
      bytes += prepared.bytes
      photos += prepared.photoIndexes.length
      if (part.length && bytes > maxBytes) break
      part.push(prepared)
      if (photos >= maxPhotos) break
    }
    return part
  }

  /** Gives a line its id, and those of its photos that were not refused. */
  private async prepareLine(original: ListLine): Promise<Prepared> {
    const { country, batch, photos } = this.job
    const ownId = await deriveId(country, batch, original.line, this.withdrawals[original.line])
    const id = original.id ?? ownId
    // A batch may change the entries that it has made itself.
    const update = original.update && { ...original.update, compare_only: original.update.compare_only && id !== ownId }
    const faces: Schemas['FaceInput'][] = []
    const line = { ...original, id, update, entry: original.entry && { ...original.entry, faces } }
    const prepared: Prepared = { original, line, photoIndexes: [], bytes: measure(line) }
    for (const [index, load] of listFaces(original, photos).entries()) {
      if (this.refusedPhotos.some((photo) => photo.line === original.line && photo.photoIndex === index)) continue
      const face = await load().catch(() => undefined)
      const bytes = face ? measure(face) : 0
      if (!face || prepared.bytes + bytes > maxBytes) {
        this.refusePhoto(original, index, { line: original.line, code: face ? 'image_too_large' : 'photo_unreadable', detail: '' })
        continue
      }
      faces.push(face)
      prepared.photoIndexes.push(index)
      prepared.bytes += bytes
    }
    return prepared
  }

  /** Records what became of the lines. It returns those that were rejected for a photo, to be sent again without it. */
  private recordResults(part: Prepared[], report: Schemas['ImportReport'], dryRun: boolean): ListLine[] {
    this.good += report.created + report.replaced
    this.unchanged += report.unchanged
    Object.assign(this.names, report.names)
    const again: ListLine[] = []
    for (const result of report.results) {
      this.results[result.line] = result
      // The dry run finds every warning that the real run does, and likely duplicates too.
      if (dryRun && result.warnings?.length) {
        const found = result.warnings.map(({ pointer, code, detail }) => ({ line: result.line, field: pointer, code, detail }))
        this.warnings = [...this.warnings, ...found]
      }
      if (result.outcome !== 'rejected') continue
      const reasons = listRejections(result)
      const sent = part.find(({ line }) => line.line === result.line)
      const photoIndex = sent?.photoIndexes[Number(/\/faces\/(\d+)/.exec(reasons[0]!.field ?? '')?.[1])]
      if (sent && photoIndex !== undefined) {
        this.refusePhoto(sent.original, photoIndex, reasons[0]!)
        again.push(sent.original)
      } else {
        this.problems = [...this.problems, ...reasons]
      }
    }
    return again
  }

  private refusePhoto(line: ListLine, photoIndex: number, reason: Finding) {
    const file = line.photo_files?.[photoIndex - (line.entry?.faces?.length ?? 0)]
    this.refusedPhotos = [...this.refusedPhotos, { ...reason, field: file ?? 'photos', photoIndex }]
  }
}
