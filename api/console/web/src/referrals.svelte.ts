import { answer, api, Refused, type Schemas, withTimeout } from './api'
import { session } from './session.svelte'

/** How long the node holds an answer back, in seconds, and how long the console waits for it, in milliseconds. */
const wait = 25
const patience = 40_000
/** The pause after an answer without news, and after one that says that the post is cut off, in milliseconds. */
const pause = 2000
const cutOffPause = 8000

/** What became of the leads of whoever is signed in. The node is asked only while somebody waits for it. */
class Referrals {
  /** The last change first; undefined until the first answer. */
  items = $state.raw<Schemas['Referral'][]>()
  /** False while decisions may be missing, because a link is down. */
  current = $state(true)
  /** The records that were decided while the officer looked at something else. */
  unseen = $state.raw<string[]>([])
  /** The records that were referred on this device and are not decided yet. */
  private awaited: string[] = []
  private watchers = 0
  private call: AbortController | null = null

  /** Follows a record until it is decided. */
  awaitDecision(id: string) {
    if (!this.awaited.includes(id)) this.awaited.push(id)
    void this.follow()
  }

  /** Follows all records until the function that it returns is called. */
  watch() {
    this.watchers++
    void this.follow()
    return () => void this.watchers--
  }

  markSeen(id: string) {
    if (this.unseen.includes(id)) this.unseen = this.unseen.filter((other) => other !== id)
  }

  /** Goes on after the link or the session is back. A request from before may never be answered. */
  resume() {
    this.stop()
    void this.follow()
  }

  wipe() {
    this.stop()
    this.items = undefined
    this.awaited = []
    this.unseen = []
  }

  private stop() {
    this.call?.abort()
    this.call = null
  }

  private async follow() {
    if (this.call) return
    const call = (this.call = new AbortController())
    for (let seen = ''; this.call === call && (this.watchers || this.awaited.length); ) {
      const version = await this.ask(seen, call.signal)
      if (!version || version === seen) await new Promise((ok) => setTimeout(ok, version && !this.current ? cutOffPause : pause))
      seen = version
    }
    if (this.call === call) this.call = null
  }

  /** Takes the list once it differs from the version seen. Returns the new version, or '' if no answer came. */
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
    // An edge post without its link lists nothing, and what was known stays true.
    if (current || items.length || !this.items) this.items = items
    const decided = items.filter((r) => r.status !== 'possible' && this.awaited.includes(r.id)).map((r) => r.id)
    this.awaited = this.awaited.filter((id) => !decided.includes(id))
    if (decided.length) this.unseen = [...this.unseen, ...decided]
  }
}

export const referrals = new Referrals()
session.onwipe.add(() => referrals.wipe())
session.onback.add(() => referrals.resume())
