import { base64 } from '../camera/photo'
import { traveller } from '../desk/traveller.svelte'
import { nameStop } from '../lead/check.svelte'
import { Refused, type Schemas, session, Unreachable } from '../shell/kit'
import { digestFile, findCrossing, followRecords, noteRecords } from './crossing'
import { openStates, Passenger } from './passenger.svelte'
import { streamParts } from './stream'
import { t } from './words'

/** The size of the largest file that the node reads. */
const maxBytes = 8 << 20

/** Gives the reason that counts when none was typed. */
export const usualReason = () => [t('nav.manifest'), session.me?.post].filter(Boolean).join(', ')

/**
 * Gives the passenger of a row that was just screened. What was done about the row on this tablet stays, unless there is a new lead.
 * Otherwise the row follows its records of this crossing, or the ticket that the node knows for its papers unless another row has it.
 */
function renewPassenger(fresh: Passenger, all: Passenger[], digest: string): Passenger {
  const before = all[fresh.row.position - 1]
  if (before && (before.isTreated || before === traveller.origin) && fresh.isCoveredBy(before.check)) {
    fresh.screened.leave(before.check)
    return before
  }
  before?.screened.leave(fresh.screened)
  followRecords(digest, fresh)
  const isFree = (ticket?: string) => all.every((other) => other === before || other.ticket !== ticket)
  const own = fresh.screened.earlier.filter((referral) => referral.same_papers && isFree(referral.ticket)).at(-1)
  if (own) fresh.screened.joinStop(nameStop(own))
  return fresh
}

/** The manifest that is being screened, and its result. It outlives the lock screen and is never stored. */
class Screening {
  file = $state.raw<File | null>(null)
  digest = ''
  /** When the same file was screened before. A ferry may send one list for many crossings, so the officer is asked. */
  earlier = $state<string>()
  reason = $state('')
  dateOrder = $state<'' | 'dmy' | 'mdy'>('')
  running = $state(false)
  /** Why the console did not send the file. */
  obstacle = $state<'' | 'nofile' | 'large' | 'unread'>('')
  problem = $state.raw<unknown>(null)
  /** The last part of the answer, for what it says of the whole file. */
  result = $state.raw<Omit<Schemas['ManifestResult'], 'travellers'> | null>(null)
  /** Those who have a result so far, in the order of the file. */
  passengers = $state.raw<Passenger[]>([])
  /** How many of them the screening that runs has reached. */
  progress = $state(0)
  /** When the screening began, in Unix milliseconds. */
  startedAt = $state(0)
  private call: AbortController | null = null

  /** How many travellers of the file have no result. */
  get missing() {
    return this.result ? this.result.persons - this.passengers.length : 0
  }

  /** The passengers who need something from the officer, the most urgent first. */
  get open() {
    return openStates.flatMap((state) => this.passengers.filter((passenger) => passenger.state === state))
  }

  /** Sends the file and collects the result. Passengers that have come stay on the screen when the answer breaks off. */
  async start(isSameCrossing?: boolean) {
    const { file } = this
    if (this.running) return
    this.obstacle = !file ? 'nofile' : file.size > maxBytes ? 'large' : ''
    if (!file || this.obstacle) return
    this.problem = null
    this.progress = 0
    const call = (this.call = new AbortController())
    this.running = true
    try {
      const content = await base64({ bytes: file }).catch(() => '')
      this.digest = await digestFile(content)
      this.earlier = isSameCrossing === undefined ? await findCrossing(this.digest) : undefined
      if (!isSameCrossing && !this.earlier) sessionStorage.removeItem(this.digest)
      if (!content) this.obstacle = 'unread'
      else if (!this.earlier) await this.collect(content, call.signal)
    } catch (e) {
      if (e instanceof Refused && e.problem.code === 'unauthenticated') session.ended()
      if (!call.signal.aborted) this.problem = e
    }
    if (this.call === call) this.running = false
  }

  private async collect(file: string, signal: AbortSignal) {
    const reason = this.reason.trim() || usualReason()
    // Always a border check: any other purpose counts as browsing the list, and a full flight would exhaust that budget.
    const request = { file, purpose: 'border_check', reason, limit: 10, date_order: this.dateOrder || undefined } as const
    for await (const part of streamParts(request, signal)) {
      if (signal.aborted) return
      if (!this.progress) this.startedAt = Date.now()
      const passengers = [...this.passengers]
      for (const row of part.travellers) passengers[row.position - 1] = renewPassenger(new Passenger(row, reason), passengers, this.digest)
      this.passengers = passengers
      this.progress += part.travellers.length
      this.result = part
    }
    if (!this.result || this.progress < this.result.persons) throw new Unreachable()
  }

  /** Stops the searches, and keeps the travellers that have come. */
  stop() {
    this.call?.abort()
    this.call = null
    this.running = false
  }

  /** Forgets the file and its travellers. */
  clear() {
    this.stop()
    for (const passenger of this.passengers) passenger.screened.leave()
    this.passengers = []
    traveller.origin = this.earlier = undefined
    this.result = this.problem = null
    this.file = null
    this.reason = this.dateOrder = this.obstacle = ''
  }
}

export const screening = new Screening()
$effect.root(() => {
  $effect(() => noteRecords(screening.digest, screening.passengers))
})
session.onwipe.add(() => screening.clear())
session.describeOpenWork = () => (screening.open.length ? t('manifest.loss', { n: screening.open.length }) : '')
