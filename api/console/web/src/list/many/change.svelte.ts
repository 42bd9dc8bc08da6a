import { confirmCost } from '../../office/cost'
import { answer, api, type Schemas, Sending } from '../../office/kit'
import { ahead } from '../../person/form/draft.svelte'

type Result = Schemas['SetChangeResult']

/** How many entries a preview lists by name. Each counts as an entry that was read. */
const maxNamed = 200

/** One change to a set of entries: previewed first, then written under a batch name by which it can be undone. */
export class SetChange {
  readonly batch = `change-${ahead(0)}-${crypto.randomUUID().slice(0, 8)}`
  readonly sending = new Sending()
  phase = $state<'previewing' | 'previewed' | 'writing' | 'written' | 'undone'>('previewing')
  results = $state.raw<Result[]>([])
  undone = $state.raw<Schemas['UndoReport'] | null>(null)

  constructor(readonly request: Schemas['SetChange']) {}

  get counts(): Record<Result['outcome'], number> {
    const counts = { changed: 0, unchanged: 0, rejected: 0 }
    for (const result of this.results) counts[result.outcome]++
    return counts
  }

  /** Goes through the set page by page. After a refusal the phase stays, and the same call starts again. */
  async send(preview: boolean): Promise<void> {
    this.phase = preview ? 'previewing' : 'writing'
    const params = { path: { batch: this.batch }, query: { dry_run: preview } }
    const results: Result[] = []
    for (let after: string | undefined; ; ) {
      const names = maxNamed - results.filter(({ name }) => name).length
      const body = { ...this.request, names, ...(after && { after }) }
      const page = await this.sending.run([params, after], (_, signal) =>
        answer(api.POST('/v1/imports/{batch}/changes', { params, body, signal })))
      if (!page) return
      results.push(...page.results)
      after = page.next
      if (!after) break
    }
    const named = this.results.filter(({ name }) => name)
    this.results = results.map((r) => ({ ...r, name: r.name ?? named.find(({ entry_id }) => entry_id === r.entry_id)?.name }))
    this.phase = preview ? 'previewed' : 'written'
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
