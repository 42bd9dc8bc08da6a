import { session } from '../account/session.svelte'
import { answer, api, Refused, type Schemas, withTimeout } from '../lib/api'
import { acknowledge, isUnacknowledged } from './acknowledged.svelte'
import { readFacts } from './facts'
import { isRequest, listLeading, listSameStop, readStage, stages, type Standing } from './standing'

/** How long the node holds an answer back, in seconds, and how long the console waits for it, in milliseconds. */
const wait = 25
const patience = 40_000
/** The pause after an answer without news, in milliseconds. */
const pause = 2000

/** Reports whether a record only waits. That is no news, unless its entry has changed or a conflict has arisen. */
const isOnlyWaiting = (r: Schemas['Referral']) =>
  readStage(r) === 'possible' && !r.conflict && !readFacts(r)?.changed && !readFacts(r)?.unknown

/** What became of the account's leads and of its post's referrals. Once started, it follows them until the sign-out. */
class Referrals {
  /** The last change first; undefined until the first answer. */
  items = $state.raw<Schemas['Referral'][]>()
  /** False while decisions taken elsewhere may be missing, because a link is down. */
  current = $state(true)
  /** When the items came, in Unix milliseconds. */
  heard = $state(0)
  /** The id of the record whose order heads the screen, and so needs no notice above it. */
  displayed = $state('')
  /** One record for each traveller, the most urgent first. */
  readonly stops = $derived(listLeading(this.items).sort((a, b) => stages.indexOf(readStage(a)) - stages.indexOf(readStage(b))))
  /** The travellers of whom the officer has news to read, or a request to answer. */
  readonly unseen = $derived(this.stops.filter((r) => listSameStop(r, this.items).some(isUnacknowledged)))
  private call: AbortController | null = null

  /** Reads the list afresh, and follows it from then on. */
  start() {
    this.stop()
    void this.follow()
  }

  /** Reads the list once, for a caller that must wait until it shows a change of its own. */
  async read() {
    if (this.call) await this.ask('', this.call.signal)
  }

  /** Returns the record of a traveller on which this officer is asked to confirm, if there is one. */
  findRequest(record: Standing) {
    return [record, ...listSameStop(record, this.items)].find(isRequest)
  }

  /** Goes on after the link is back. A request from before may never be answered. */
  resume() {
    if (this.call) this.start()
  }

  /** Takes over a colleague's record that waits, so that its decision is announced to this officer too. */
  adoptRecord(id: string) {
    const record = this.items?.find((r) => r.id === id)
    if (record?.colleague && readStage(record) === 'possible' && !isUnacknowledged(record)) acknowledge(record)
  }

  wipe() {
    this.stop()
    this.items = undefined
  }

  private stop() {
    this.call?.abort()
    this.call = null
  }

  private async follow() {
    const call = (this.call = new AbortController())
    for (let seen = ''; this.call === call; ) {
      const version = await this.ask(seen, call.signal)
      if (!version || version === seen) await new Promise((ok) => setTimeout(ok, pause))
      seen = version
    }
  }

  /** Waits for news and takes the list, whose entries can change under one version. Returns the version, or '' if no answer came. */
  private async ask(seen: string, stopped: AbortSignal) {
    if (session.phase !== 'in' && session.phase !== 'locked') return ''
    try {
      const signal = withTimeout(stopped, patience)
      const list = await answer(api.GET('/v1/me/referrals', { params: { query: seen ? { seen, wait } : {} }, signal }))
      if (!stopped.aborted) this.take(list)
      return list.version
    } catch (e) {
      if (stopped.aborted) return ''
      this.current = false
      if (e instanceof Refused && e.problem.code === 'unauthenticated') session.ended()
      return ''
    }
  }

  private take({ items, current }: Schemas['ReferralList']) {
    this.current = current
    const isNewShift = !this.items
    this.items = items
    this.heard = Date.now()
    if (isNewShift) for (const r of items) this.adoptRecord(r.id)
    items.filter(isUnacknowledged).filter(isOnlyWaiting).forEach(acknowledge)
  }
}

export const referrals = new Referrals()
session.countOpenReferrals = () => referrals.stops.filter((r) => r.status === 'possible' && !r.colleague).length
session.onwipe.add(() => referrals.wipe())
session.onback.add(() => referrals.resume())
