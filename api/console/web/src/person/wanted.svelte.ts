import { answer, api, Reading, type Schemas, session } from '../office/kit'

type Entry = Schemas['Entry']

/** The most warrants that are read beside the one that is open. Each read stands in the log. */
const mostOthers = 9

const readEntry = (entry: string, consistency: 'leader' | 'local') =>
  answer(api.GET('/v1/entries/{entry}', { params: { path: { entry }, query: { consistency } } }))

/** What has become of a listed person or a reported document. */
export const readCase = (entry: string) =>
  new Reading<Schemas['PersonCase']>(() => answer(api.GET('/v1/entries/{entry}/case', { params: { path: { entry } } })))

/** The entries of partner countries are theirs to change. */
export const isForeign = (e: Entry): boolean => session.me?.stamp.partners?.some((p) => p.origin === e.origin.country) ?? false
export const mayChange = (e: Entry): boolean => session.may('entries.write') && !isForeign(e)

/** A wanted person: the warrant that is open, his others, his case, and who has his warrants. */
export class Wanted {
  readonly entry = new Reading((consistency) => readEntry(this.id, consistency))
  readonly story: Reading<Schemas['PersonCase']>
  private readonly others = new Reading((consistency) => {
    const linked = (this.entry.value?.other_warrants ?? []).slice(0, mostOthers)
    return Promise.all(linked.map((other) => readEntry(other.entry_id, consistency)))
  })
  /** One answer for each warrant in force that the reader keeps. */
  readonly holders = new Reading((consistency) => Promise.all(this.inForce.filter(mayChange).map(({ id }) =>
    answer(api.GET('/v1/entries/{entry}/holders', { params: { path: { entry: id }, query: { consistency } } })))))

  readonly warrants: Entry[] = $derived(this.entry.value ? [this.entry.value, ...(this.others.value ?? [])] : [])
  readonly inForce: Entry[] = $derived(this.warrants.filter((e) => e.status === 'active'))
  /** False while a linked warrant is not read, so that nothing is said of the person as a whole. */
  readonly isWhole: boolean = $derived(this.warrants.length === 1 + (this.entry.value?.other_warrants?.length ?? 0))

  constructor(readonly id: string) {
    this.story = readCase(id)
  }

  async look(): Promise<void> {
    if (session.may('cases.read')) void this.story.look()
    await this.entry.look()
    await this.others.look()
    void this.holders.look()
  }
}
