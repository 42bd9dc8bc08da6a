import { Refused, session } from '../shell/kit'

/** Something read from the node: as the leader knows it, or at a post that is cut off as the post does. */
export class Reading<T> {
  value = $state.raw<T | null>(null)
  problem = $state.raw<unknown>(null)
  busy = $state(false)
  /** What is shown is this node's own copy. */
  own = $state(false)
  private turn = 0

  constructor(private ask: (consistency: 'leader' | 'local') => Promise<T>) {}

  /** Reads it again; what was there stays until the answer is. */
  async look() {
    const turn = ++this.turn
    this.busy = true
    try {
      const [value, own] = await this.either()
      if (turn !== this.turn) return
      this.value = value
      this.own = own
      this.problem = null
    } catch (e) {
      if (turn !== this.turn) return
      if (e instanceof Refused && e.problem.code === 'unauthenticated') session.ended()
      if (e instanceof Refused && e.problem.code === 'screen_locked') {
        await session.awaitProof('opened')
        if (session.phase === 'in' && turn === this.turn) await this.look()
        return
      }
      this.problem = e
    } finally {
      if (turn === this.turn) this.busy = false
    }
  }

  /** Drops what was read, and any answer that is still to come. */
  forget(): void {
    this.turn++
    this.value = this.problem = null
    this.busy = false
  }

  private async either(): Promise<[T, boolean]> {
    try {
      return [await this.ask('leader'), false]
    } catch (e) {
      if (!(e instanceof Refused) || e.problem.code !== 'no_leader') throw e
      return [await this.ask('local'), true]
    }
  }
}

/** Reports whether nobody sees the screen, so that it need not be kept up to date. */
export const isOutOfSight = (): boolean => document.hidden || session.phase !== 'in'

/** Returns a reading whose first answer is on its way. */
export function startReading<T>(ask: (consistency: 'leader' | 'local') => Promise<T>): Reading<T> {
  const reading = new Reading(ask)
  void reading.look()
  return reading
}
