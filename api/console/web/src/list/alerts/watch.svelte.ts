import { answer, api } from '../../lib/api'
import type { Counts } from './counts'

/** Counts the entries by when they alert, before and after a change. A count that fails does not stop the change. */
export class AlertWatch {
  before = $state.raw<Counts | null>(null)
  after = $state.raw<Counts | null>(null)
  state = $state<'idle' | 'counting' | 'failed'>('idle')
  private begun = false

  /** A change that is stopped and resumed keeps its first count. */
  async begin() {
    if (this.begun) return
    this.begun = true
    this.before = await this.count(0)
  }

  async end() {
    if (this.before) this.after = await this.count(this.before.last_change)
  }

  private async count(since: number) {
    this.state = 'counting'
    const query = { consistency: 'local' as const, unchanged_since: since }
    const counts = await answer(api.GET('/v1/alert-counts', { params: { query } })).catch(() => null)
    this.state = counts ? 'idle' : 'failed'
    return counts
  }
}
