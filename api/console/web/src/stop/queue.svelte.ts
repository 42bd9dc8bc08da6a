import { answer, api, parseAnswer, Refused, type Schemas, session, Unreachable } from '../shell/kit'
import { chime } from './chime.svelte'
import { compareUrgency, findGroup, type Group, listCards } from './triage'

/** How long a request may take, and the stream be silent, in ms: the node speaks every 15 s. */
const patience = 40_000
const pause = 2000

type Adjudication = Schemas['Adjudication']

/** The groups in which an order is to be carried out. */
const orderGroups: Group[] = ['held_twice', 'call_owner', 'release', 'raised', 'held']

/**
 * What waits for the second line, and what was decided last, as it changes. After a lost
 * link it goes on from the place where it was, and misses nothing.
 */
class Queue {
  /** Undefined until the first answer. */
  records = $state.raw<Adjudication[]>()
  /** One record for each traveller. */
  readonly cards = $derived(listCards(this.records ?? []))
  live = $state(false)
  private since = ''
  private run = 0
  private running = false
  private call: AbortController | undefined

  /** The cards of a group: those who wait or are held by urgency, the others with the newest first. */
  list(group: Group, admits: (record: Adjudication) => boolean = () => true) {
    const found = this.cards.filter((a) => findGroup(a) === group && admits(a))
    if (group === 'waiting' || group === 'held') return found.sort(compareUrgency)
    return group === 'decided' ? found.slice(0, 30) : found
  }

  /** Reads the open records again. The stream tells neither that an entry has changed nor that a call for attention is over. */
  async refresh() {
    const { run, since, records: before } = this
    if (!this.live || !before?.some((a) => findGroup(a) !== 'decided')) return
    const open = await readOpen().catch(() => null) // The stream reports a lost link.
    if (!open || run !== this.run || since !== this.since) return
    const close = (a: Adjudication) => ({ ...a, attention: undefined, stop: a.stop && { ...a.stop, at_post: false, held: false } })
    this.take([...before.filter((a) => findGroup(a) !== 'decided' && a.status !== 'possible').map(close), ...open])
  }

  /** Follows the list, also behind a locked screen, until the person leaves. */
  async start() {
    if (this.running) return
    this.running = true
    if (session.may('verdicts.decide')) chime.prepare()
    const run = this.run
    while (run === this.run) {
      try {
        await this.step(run)
      } catch (e) {
        if (run !== this.run) return
        this.live = false
        if (e instanceof Refused && e.problem.code === 'unauthenticated') {
          this.running = false // until the same person is back
          return session.ended()
        }
        await new Promise((ok) => setTimeout(ok, pause))
      }
    }
  }

  /** The link is back: what was asked before it broke is asked again. */
  again() {
    this.call?.abort()
  }

  wipe() {
    this.run++
    this.call?.abort()
    this.running = this.live = false
    this.records = undefined
    this.since = ''
    session.waiting = session.orders = 0
  }

  private async step(run: number) {
    const call = (this.call = new AbortController())
    if (!this.live) await this.read(run, call)
    if (run === this.run && !(await this.listen(run, call.signal)) && run === this.run) throw new Unreachable()
  }

  /** Reads the list, or what has changed since it was last read. */
  private async read(run: number, call: AbortController) {
    const late = setTimeout(() => call.abort(), patience)
    const get = (query: { since?: string; limit: number }) =>
      answer(api.GET('/v1/adjudications', { params: { query }, signal: call.signal }))
    try {
      // Without a place to go on from, the newest change comes first: what changes after
      // it is told by the stream.
      const news = await get(this.since ? { since: this.since, limit: 100 } : { limit: 50 })
      const open = this.since ? [] : await readOpen(call.signal)
      if (run !== this.run) return
      this.take([...news.items, ...open])
      this.since = this.since ? (news.next ?? this.since) : (news.items[0]?.place ?? '0.0')
      this.live = true
    } finally {
      clearTimeout(late)
    }
  }

  /** Takes what the node tells, until the link breaks or the node asks anew who listens; tells whether it said anything. */
  private listen(run: number, over: AbortSignal): Promise<boolean> {
    return new Promise((done) => {
      const stream = new EventSource(`/v1/adjudications/stream?since=${this.since}`)
      let told = false
      let late: ReturnType<typeof setTimeout> | undefined
      const end = () => {
        clearTimeout(late)
        stream.close()
        done(told)
      }
      const heard = () => {
        told = true
        clearTimeout(late)
        late = setTimeout(end, patience)
      }
      late = setTimeout(end, patience)
      over.addEventListener('abort', end)
      stream.addEventListener('error', end)
      stream.addEventListener('still', heard)
      stream.addEventListener('message', (e) => {
        if (run !== this.run) return end()
        heard()
        this.take([parseAnswer(e.data)])
        this.since = e.lastEventId
      })
    })
  }

  /** Puts records into the order of their changes, the newest first. */
  take(changed: Adjudication[]) {
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- The map lives only during this call.
    const all = new Map((this.records ?? []).map((a) => [a.id, a]))
    const before = new Map(all)
    for (const a of changed) {
      if (after(all.get(a.id)?.place ?? '0.0', a.place)) continue
      all.set(a.id, a)
      // The stop's other records are not sent again when only its order changes.
      for (const other of a.stop?.leads.flatMap((lead) => all.get(lead.id) ?? []) ?? []) all.set(other.id, { ...other, stop: a.stop })
    }
    if (this.records) announce([...all.values()].filter((a) => !before.has(a.id) || findGroup(before.get(a.id)!) !== findGroup(a)))
    this.records = [...all.values()].sort((a, b) => (after(a.place, b.place) ? -1 : 1))
    session.orders = this.cards.filter((a) => orderGroups.includes(findGroup(a))).length
    session.waiting = this.list('waiting').length + session.orders
  }
}

/** Sounds for records that have entered a group. One's own search is silent: the traveller of a discreet check would hear it. */
function announce(moved: Adjudication[]) {
  if (moved.some((a) => findGroup(a) === 'release')) chime.play('release')
  else if (moved.some((a) => [...orderGroups, 'conflict'].includes(findGroup(a)))) chime.play('waiting')
  else if (moved.some((a) => findGroup(a) === 'waiting' && a.searched_by !== session.me?.id)) chime.play('waiting')
}

/** Reads every record that is undecided, calls for attention or has its traveller at a post. */
async function readOpen(signal?: AbortSignal): Promise<Adjudication[]> {
  const found: Adjudication[] = []
  for (const filter of [{ status: 'possible' as const }, { attention: true }, { at_post: true }]) {
    let before: string | undefined
    do {
      const query = { ...filter, before, limit: 500 }
      const page: Schemas['AdjudicationList'] = await answer(api.GET('/v1/adjudications', { params: { query }, signal }))
      found.push(...page.items)
      before = page.next
    } while (before)
  }
  return found
}

/** Whether a place in the order of changes comes after another. */
function after(a: string, b: string) {
  const [[index, place], [than, there]] = [a, b].map((p) => p.split('.').map(Number) as [number, number]) as [[number, number], [number, number]]
  return index > than || (index === than && place > there)
}

export const queue = new Queue()
session.onwipe.add(() => queue.wipe())
session.onback.add(() => queue.again())
