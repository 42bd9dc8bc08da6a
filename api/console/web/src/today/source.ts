import { session } from '../account/session.svelte'
import { answer, type Answer, api, type Schemas, withTimeout } from '../lib/api'
import { Reading } from '../office/read.svelte'

/** Milliseconds after which a request that hangs counts as failed. */
const timeout = 30_000

/** One of the answers that the page is made of, with the time at which it came. */
export type Source<T> = Reading<{ data: T; at: number }>

export function makeSource<T>(ask: (signal: AbortSignal) => Promise<Answer<T>>, closed: AbortSignal): Source<T> {
  return new Reading(async () => ({ data: await answer(ask(withTimeout(closed, timeout))), at: Date.now() }))
}

/** Reads the newest clearances on this country's entries. While they stay the same, the node neither sends nor logs them again. */
export function makeClearanceSource(readLimit: () => number, closed: AbortSignal): Source<Schemas['ClearanceList']> {
  let last: Schemas['ClearanceList'] | undefined
  return new Reading(async () => {
    const known = last
    const query = { origin: session.me?.country, limit: readLimit(), seen: known?.version }
    const list = await answer(api.GET('/v1/clearances', { params: { query }, signal: withTimeout(closed, timeout) }))
    last = known?.version && known.version === list.version ? known : list
    return { data: last, at: Date.now() }
  })
}
