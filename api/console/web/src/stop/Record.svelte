<!-- Reads one record, and keeps it up to date. Until it has come, its page keeps its shape. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { Problem, session } from '../shell/kit'
  import { addRootClass } from '../ui/rootclass'
  import Back from './Back.svelte'
  import { opened } from './record.svelte'
  import Stop from './Stop.svelte'
  import { t } from './words'

  // place changes when somebody says something: then it is read again.
  let { id, place }: { id: string; place: string | undefined } = $props()
  const one = untrack(() => opened(id)) // Each id has a component of its own.

  // A change of the entry is not in the stream.
  const rereadEvery = 20_000
  onMount(() => {
    const timer = setInterval(() => session.reachable && !document.hidden && one.read(), rereadEvery)
    return () => clearInterval(timer)
  })
  const version = $derived(session.reachable && `${place ?? id} ${session.me?.stamp.connected}`)
  $effect(() => {
    if (version) void one.read() // This also reads what could not be read while the link was down.
  })
  $effect(() => addRootClass('fills-phone'))
</script>

{#if one.record}
  <Stop {one} record={one.record} />
{:else}
  <header>
    <Back screen="second" />
    {#if !one.problem}<p class="hint" role="status">{t(session.reachable ? 'app.starting' : 'record.waits')}</p>{/if}
  </header>
  {#if one.problem}
    <Problem of={one.problem} />
    <button type="button" onclick={() => one.read()}>{t('problem.again')}</button>
  {:else}
    {#each [1.5, 4, 17, 3] as height (height)}<div class="placeholder" style:height="{height}rem"></div>{/each}
  {/if}
{/if}

<style>
  header { display: flex; align-items: center; gap: var(--gap); min-height: 44px; }
</style>
