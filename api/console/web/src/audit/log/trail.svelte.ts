import { answer, api, type Schemas, Sending } from '../../office/kit'
import { joinPeople } from './people'

/** A search of the logs of all nodes, and what it has found. */
export class Trail {
  found = $state.raw<Schemas['AuditTrail'] | null>(null)
  /** What was asked, with the entry's id in place of the words that found it. */
  asked = $state.raw<Schemas['AuditSearch'] | null>(null)
  readonly sending = new Sending()

  async search(asked: Schemas['AuditSearch']) {
    this.clear()
    const found = await this.ask(asked)
    if (!found) return
    this.asked = found.entries.length === 1 ? { ...asked, entry: found.entries[0]!.id } : asked
    this.found = found
  }

  async readOlder() {
    const { asked, found } = this
    if (!asked || !found) return
    const older = await this.ask({ ...asked, until: found.next_until })
    if (!older) return
    const gaps = older.gaps.filter((gap) => !found.gaps.some(({ node, reason }) => node === gap.node && reason === gap.reason))
    this.found = {
      ...found, items: [...found.items, ...older.items], gaps: [...found.gaps, ...gaps], next_until: older.next_until,
      people: joinPeople(older.people, found.people),
    }
  }

  clear() {
    this.sending.cancel()
    this.found = this.asked = this.sending.problem = null
  }

  private ask(body: Schemas['AuditSearch']) {
    return this.sending.run(body, (_, signal) => answer(api.POST('/v1/audit/searches', { body, signal })))
  }
}
