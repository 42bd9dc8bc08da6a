<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../lib/api'

  // This part only asks the node. The checklist and its words are loaded if a step is missing.
  const pause = 3000
  const hiddenKey = 'first-steps-hidden'
  let done = $state.raw<Schemas['FirstSteps'] | null>(null)
  let wanted = $state(!localStorage.getItem(hiddenKey))
  const shown = $derived(wanted && done !== null)

  function hide() {
    localStorage.setItem(hiddenKey, 'yes')
    wanted = false
  }
  /** Asks until all steps are done: another person or a command may do one. A cluster that was set up before shows nothing. */
  async function watch() {
    while (wanted) {
      const now = await answer(api.GET('/v1/first-steps')).catch(() => null)
      const complete = now?.accounts && now.list && now.search
      if (now && (done || !complete)) done = now
      if (complete) return
      await new Promise((ok) => setTimeout(ok, pause))
    }
  }
  onMount(() => {
    void watch()
    return () => (wanted = false)
  })
</script>

{#if shown}
  {#await import('./Checklist.svelte').catch(() => null) then part}
    {#if part && done}<part.default {done} {hide} />{/if}
  {/await}
{/if}
