import { answer, type Answer, withTimeout } from '../../api'
import { Reading } from '../read.svelte'

/** Milliseconds after which a request that hangs counts as failed. */
const timeout = 30_000

/** One of the answers that the page is made of, with the time at which it came. */
export type Source<T> = Reading<{ data: T; at: number }>

export function makeSource<T>(ask: (signal: AbortSignal) => Promise<Answer<T>>, closed: AbortSignal): Source<T> {
  return new Reading(async () => ({ data: await answer(ask(withTimeout(closed, timeout))), at: Date.now() }))
}
