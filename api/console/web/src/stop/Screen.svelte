<script lang="ts">
  import { come } from '../lib/api'
  import Queue from './Queue.svelte'

  let { id }: { id: string } = $props()
</script>

{#if id === 'decided'}
  {#await come(() => import('./Decided.svelte')) then part}<part.default />{/await}
{:else}
  <Queue {id} />
{/if}
