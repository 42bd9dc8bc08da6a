import { answer, api, type Schemas, type Sending } from '../office/kit'

type Gone = Schemas['GoneEntry']
/** The import that has found some persons gone, and its list. */
export type Origin = { batch: string; source: string; gone?: Gone[]; withdrawal?: Schemas['WithdrawalPlan'] }

/** Decides that an import's persons who are gone stay wanted, or that its open rows stay unwritten. */
export const settle = (sending: Sending, { batch, source }: Origin, part: 'gone' | 'rows') =>
  sending.run([batch, part], (_, signal) =>
    answer(api.POST('/v1/imports/{batch}/source', { params: { path: { batch } }, body: { name: source, settle: part }, signal })))

/** Those who have left a list, and what has been decided about each on this screen. */
export class Departures {
  decided = $state<Record<string, 'withdrawn' | 'kept'>>({})
  /** How many of the last withdrawal the node has refused. */
  refused = $state(0)

  constructor(readonly origin: Origin) {}

  get all() {
    return this.origin.gone ?? []
  }

  /** Those who are still wanted, without a decision. */
  get open() {
    return this.all.filter(({ entry_id }) => !this.decided[entry_id])
  }

  /** Withdraws some of them, as part of the batch. It reports whether the node has answered. */
  async withdraw(sending: Sending, gone: Gone[], reason: string, confirmed: number): Promise<boolean> {
    const { batch, withdrawal } = this.origin
    const entries = gone.map(({ entry_id, kind }) => ({ entry_id, kind }))
    const body = { reason, entries, list_size: withdrawal?.list_size, confirm_gone: confirmed }
    const report = await sending.run(body, (_, signal) =>
      answer(api.POST('/v1/imports/{batch}/withdrawals', { params: { path: { batch } }, body, signal })))
    if (!report) return false
    for (const [i, { outcome }] of report.results.entries()) if (outcome !== 'rejected') this.decided[entries[i]!.entry_id] = 'withdrawn'
    this.refused = report.rejected
    return true
  }

  /** Decides that the others stay wanted. */
  async keep(sending: Sending): Promise<boolean> {
    if (!(await settle(sending, this.origin, 'gone'))) return false
    for (const { entry_id } of this.open) this.decided[entry_id] = 'kept'
    return true
  }
}
