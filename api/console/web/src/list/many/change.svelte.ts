import { confirmCost } from '../../office/cost'
import { answer, api, groupRepeats, type Schemas, Sending } from '../../office/kit'
import { ahead } from '../../person/form/draft.svelte'
import { place } from '../list'

type Result = Schemas['SetChangeResult']

export const acts = ['share', 'end', 'relist', 'undo'] as const
export type Act = (typeof acts)[number]

/** How many entries one request takes. */
const pageSize = 256

/** How many entries a preview lists by name. Each counts as an entry that was read. */
const maxNamed = 200

function addCosts(costs: Schemas['Cost'][]): Schemas['Cost'] {
  const effects = groupRepeats(costs.flatMap((cost) => cost.effects ?? []), ({ kind, recipient }) => `${kind}/${recipient}`)
  return {
    effects: effects.map(([, same]) => ({ ...same[0]!, count: same.reduce((sum, { count }) => sum + count, 0) })),
    stops: costs.flatMap((cost) => cost.stops ?? []),
    hidden_stops: costs.reduce((sum, cost) => sum + (cost.hidden_stops ?? 0), 0),
    incomplete: costs.some((cost) => cost.incomplete),
    irreversible: costs.some((cost) => cost.irreversible),
  }
}

/** One act on a selection: previewed first, then written for just the entries that the preview has counted. */
export class SetChange {
  readonly batch = `change-${ahead(0)}-${crypto.randomUUID().slice(0, 8)}`
  readonly sending = new Sending()
  phase = $state<'previewing' | 'previewed' | 'writing' | 'stopped' | 'written' | 'undone'>('previewing')
  results = $state.raw<Result[]>([])
  /** How many entries the present phase has been through. */
  done = $state(0)
  cost = $state.raw<Schemas['Cost']>({})
  undone = $state.raw<Schemas['UndoReport'] | null>(null)
  private readonly written: Record<string, Result> = {}

  constructor(readonly request: Schemas['SetChange']) {}

  get counts(): Record<Result['outcome'], number> {
    const counts = { changed: 0, unchanged: 0, rejected: 0 }
    for (const result of this.results) counts[result.outcome]++
    return counts
  }

  /** The form's own sending shows a refusal at its field. */
  async preview(sending: Sending): Promise<void> {
    const pages: Schemas['SetChangeReport'][] = []
    for (let after: string | undefined, names = maxNamed; !pages.length || after; ) {
      const page = await this.send(sending, { ...this.request, names, ...(after && { after }) }, true)
      if (!page) return
      pages.push(page)
      this.done += page.results.length
      names -= page.results.filter(({ name }) => name).length
      after = page.next
    }
    this.results = pages.flatMap((page) => page.results)
    this.cost = addCosts(pages.flatMap((page) => page.cost ?? []))
    this.phase = 'previewed'
    this.done = 0
  }

  /** After a stop or a refusal, the same call goes on. */
  async write(): Promise<void> {
    this.phase = 'writing'
    const { batch } = this.request.filter
    for (; this.done < this.results.length; this.done += pageSize) {
      const entries = this.results.slice(this.done, this.done + pageSize).map(({ entry_id }) => entry_id)
      const page = await this.send(this.sending, { ...this.request, filter: batch ? { batch } : {}, entries }, false)
      if (!page) return void (this.phase = 'stopped')
      for (const result of page.results) this.written[result.entry_id] = result
    }
    this.results = this.results.map((r) => ({ ...r, ...(this.written[r.entry_id] ?? { outcome: 'unchanged' }) }))
    this.phase = 'written'
    if (this.request.act) place.selected = [] // The ticked rows show the status before.
  }

  private send(sending: Sending, body: Schemas['SetChange'], dry_run: boolean) {
    const params = { path: { batch: this.batch }, query: { dry_run } }
    return sending.run([params, body], (_, signal) => answer(api.POST('/v1/imports/{batch}/changes', { params, body, signal })))
  }

  async undo(): Promise<void> {
    if (!(await confirmCost({ undo_import: this.batch }))) return
    const path = { batch: this.batch }
    const body = { reason: this.request.reason }
    this.undone = await this.sending.run([path], (key, signal) =>
      answer(api.POST('/v1/imports/{batch}/undo', { params: { path, header: { 'Idempotency-Key': key } }, body, signal }))) ?? null
    if (this.undone) this.phase = 'undone'
  }
}
