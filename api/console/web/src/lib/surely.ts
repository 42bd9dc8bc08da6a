import { session } from '../account/session.svelte'
import { type Answer, answer, Refused, Unreachable } from './api'

const patience = 20_000
const pause = 1000
/** The node has neither taken nor refused it, and will soon be able to. */
const undecided = ['outcome_unknown', 'overloaded', 'timeout', 'index_not_reached']

/**
 * Sends a write until the node has taken or refused it, under one key, so that it counts
 * once. While the link is lost it waits in memory, also over a new sign-in of the same
 * person; whoever signs out is signed out when it has gone. Rejects with Refused, or with
 * Unreachable when somebody else has signed in.
 */
export async function surely<T>(send: (key: string, signal: AbortSignal) => Promise<Answer<T>>): Promise<T> {
  const [key, who] = [crypto.randomUUID(), session.me?.id]
  session.unsent++
  try {
    for (;;) {
      // A locked session takes few writes until its screen is unlocked.
      let needsPerson: boolean
      try {
        return await answer(send(key, AbortSignal.timeout(patience)))
      } catch (e) {
        const code = e instanceof Refused ? e.problem.code : ''
        needsPerson = code === 'unauthenticated' || code === 'screen_locked'
        if (code === 'unauthenticated') session.ended()
        else if (e instanceof Unreachable) session.silent()
        else if (!needsPerson && !undecided.includes(code)) throw e
        void session.look()
      }
      do {
        await new Promise((ok) => setTimeout(ok, pause))
        if (session.me && session.me.id !== who) throw new Unreachable()
      } while (!session.reachable || !(session.phase === 'in' || (session.phase === 'locked' && !needsPerson)))
    }
  } finally {
    // Somebody may wait to be signed out.
    if (!--session.unsent && session.phase === 'locked') void session.look()
  }
}
