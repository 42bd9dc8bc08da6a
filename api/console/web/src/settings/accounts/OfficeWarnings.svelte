<!-- The node's doubts about names of posts and services. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { advice } from '../../lib/words.svelte'

  let { warnings = [] }: { warnings?: Schemas['OfficeWarning'][] } = $props()
</script>

{#each warnings as warning, i (i)}
  <p class="panel first" role="status"><span aria-hidden="true">▲</span> {advice(warning.advice)}</p>
{/each}
