// What the pages of machines and partners share to tell a state.
import { onMount } from 'svelte'
import { isOutOfSight, type Reading } from '../office/read.svelte'

/** Reads now, and again at that interval in milliseconds while the component is seen. */
export function keepFresh(reading: Reading<unknown>, every: number): void {
  onMount(() => {
    void reading.look()
    const timer = setInterval(() => isOutOfSight() || reading.busy || void reading.look(), every)
    return () => clearInterval(timer)
  })
}
