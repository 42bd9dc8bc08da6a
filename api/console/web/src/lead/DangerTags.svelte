<!-- What one must know before approaching a person. The label says which person it is. -->
<script lang="ts">
  import { TriangleAlert } from 'lucide'
  import Tag from '../ui/Tag.svelte'

  let { dangers, label = '' }: { dangers: string[]; label?: string } = $props()
</script>

{#if dangers.length}
  <span class="tags warnings">
    {label}
    {#each dangers as danger, i (i)}<Tag tone="danger" icon={i ? undefined : TriangleAlert}>{danger}</Tag>{/each}
  </span>
{/if}
