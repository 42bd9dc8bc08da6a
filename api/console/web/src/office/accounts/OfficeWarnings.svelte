<!-- The node's doubts about names of posts and services. -->
<script lang="ts">
  import type { Schemas } from '../../api'
  import { advice } from '../../words.svelte'

  let { warnings = [] }: { warnings?: Schemas['OfficeWarning'][] } = $props()
</script>

{#each warnings as warning, i (i)}
  <p class="panel first" role="status"><span aria-hidden="true">▲</span> {advice(warning.advice)}</p>
{/each}
