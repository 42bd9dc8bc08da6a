<script lang="ts">
  import Zone from './Zone.svelte'

  // The ways to enter a document's lines. filming is true while the camera shows the document.
  let { filming = $bindable(false) }: { filming?: boolean } = $props()
</script>

<!-- The form works without this part, so it is fetched after the form is shown. -->
{#await import('../page/PageReader.svelte').catch(() => null) then part}
  {#if part}<part.default bind:filming />{/if}
{/await}
<Zone />
