import { Refused, session, Unreachable, withTimeout } from '../shell/kit'

const patience = 90_000
const pause = 1_000
/** How often a write goes out again while the nodes choose a leader, and for how long, in ms, they may have had none: longer, and this post is cut off. */
const tries = 3
const election = 20_000
/** The refusals that may pass in a moment, and come before anything is done. */
const undone = ['no_leader', 'leader_stays', 'member_away', 'handing_over']

const under = new Set<Sending>()

/** Gives up everything that waits: somebody else sits down. */
function cancelAll() {
  for (const one of under) one.cancel()
}

session.onwipe.add(cancelAll)

/**
 * One write at a time. When no answer comes, it goes out again by itself once the node
 * is back, under the same Idempotency-Key: it is done once.
 */
export class Sending {
  state = $state<'still' | 'sending' | 'waiting'>('still')
  problem = $state.raw<unknown>(null)
  private call: AbortController | null = null
  private key = ''
  private of = ''

  get busy() {
    return this.state !== 'still'
  }

  /** Sends what names the request, values and revision; undefined when it was refused or given up. A download takes `untimed`. */
  async run<T>(what: unknown, send: (key: string, signal: AbortSignal, untimed: AbortSignal) => Promise<T>): Promise<T | undefined> {
    if (this.busy) return
    const of = JSON.stringify(what)
    if (of !== this.of) [this.of, this.key] = [of, crypto.randomUUID()]
    const call = (this.call = new AbortController())
    this.problem = null
    under.add(this)
    let left = tries
    try {
      for (;;) {
        this.state = 'sending'
        try {
          const got = await send(this.key, withTimeout(call.signal, patience), call.signal)
          this.of = ''
          return call.signal.aborted ? undefined : got
        } catch (e) {
          if (call.signal.aborted) return
          if (e instanceof Refused && ['screen_locked', 'proof_required'].includes(e.problem.code)) {
            await session.awaitProof(e.problem.code === 'proof_required' ? 'proof' : 'opened')
            if (session.phase === 'in' && !call.signal.aborted) continue
            return
          }
          // Nothing was done then.
          const soon = e instanceof Refused && undone.includes(e.problem.code) && (session.me?.stamp.age_ms ?? 0) < election && left-- > 0
          if (!soon && !this.again(e)) return
        }
        this.state = 'waiting'
        do await new Promise((ok) => setTimeout(ok, pause))
        while (!session.reachable && !call.signal.aborted)
        if (call.signal.aborted) return
      }
    } finally {
      if (this.call === call) {
        this.state = 'still'
        under.delete(this)
      }
    }
  }

  /** Whether the same request has to go out again. */
  private again(e: unknown): boolean {
    if (e instanceof Unreachable) {
      session.silent()
      void session.look()
      return true
    }
    if (!(e instanceof Refused)) throw e
    if (e.problem.code === 'outcome_unknown') return true
    // Whoever signs in again sends the same request: an earlier try may have been written.
    if (e.problem.code === 'unauthenticated') session.ended()
    // Refused for good: nothing was written, and a new try is a new request.
    else if (e.problem.status < 500) this.of = ''
    this.problem = e
    return false
  }

  /** Gives up what is under way or waits. */
  cancel() {
    this.call?.abort()
    this.call = null
    this.state = 'still'
    under.delete(this)
  }
}
