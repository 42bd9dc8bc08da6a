<!-- The node's doubts about names of posts and services. -->
<script lang="ts">
  import { advice, Note, type Schemas } from '../../office/kit'

  let { warnings = [] }: { warnings?: Schemas['OfficeWarning'][] } = $props()
</script>

{#each warnings as warning, i (i)}<Note role="status">{advice(warning.advice)}</Note>{/each}
