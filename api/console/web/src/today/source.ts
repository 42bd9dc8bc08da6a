import { Reading } from '../office/read.svelte'
import { answer, type Answer, api, type Schemas, session } from '../shell/kit'

/** Milliseconds after which a request that hangs counts as failed. */
const timeout = 30_000

/** One of the answers that Today is made of, with the time at which it came. */
export type Source<T> = Reading<{ data: T; at: number }>

export const makeSource = <T>(ask: (signal: AbortSignal) => Promise<Answer<T>>): Source<T> =>
  new Reading(async () => ({ data: await answer(ask(AbortSignal.timeout(timeout))), at: Date.now() }))

export function readSources(sources: Source<unknown>[]): void {
  if (document.hidden) return
  for (const source of sources) if (!source.busy) void source.look()
}

/** Reads the newest clearances on this country's entries. While they stay the same, the node neither sends nor logs them again. */
export function makeClearanceSource(readLimit: () => number): Source<Schemas['ClearanceList']> {
  let last: Schemas['ClearanceList'] | undefined
  return new Reading(async () => {
    const known = last
    const query = { origin: session.me?.country, limit: readLimit(), seen: known?.version }
    const list = await answer(api.GET('/v1/clearances', { params: { query }, signal: AbortSignal.timeout(timeout) }))
    last = known?.version && known.version === list.version ? known : list
    return { data: last, at: Date.now() }
  })
}
