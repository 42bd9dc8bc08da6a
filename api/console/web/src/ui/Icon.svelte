<!-- A drawn icon, as large as the text around it. Without one it warns. The words beside it say the same, so readers skip it. -->
<script lang="ts">
  import { type IconNode, TriangleAlert } from 'lucide'

  let { of = TriangleAlert }: { of?: IconNode } = $props()
</script>

<svg viewBox="0 0 24 24" aria-hidden="true">
  {#each of as [tag, attributes], i (i)}<svelte:element this={tag} {...attributes} />{/each}
</svg>
