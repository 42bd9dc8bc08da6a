// What the pages of machines and partners share to tell a state.
import { onMount } from 'svelte'
import { isOutOfSight, type Reading } from '../office/read.svelte'

/** Joins the parts of a row's second line. */
export const join = (...parts: (string | 0 | false | undefined)[]): string => parts.filter(Boolean).join(' · ')

/** Reads now, and again at that interval in milliseconds while the component is seen. */
export function keepFresh(reading: Reading<unknown>, every: number): void {
  onMount(() => {
    void reading.look()
    const timer = setInterval(() => isOutOfSight() || reading.busy || void reading.look(), every)
    return () => clearInterval(timer)
  })
}
