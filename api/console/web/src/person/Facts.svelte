<!-- The fields of an entry that hold something. -->
<script lang="ts">
  import Lines from '../office/parts/Lines.svelte'
  import { type Said, told } from './told'

  /** only has the keys of the fields to show. Without it, all are. */
  let { of, only }: { of: Said; only?: string[] } = $props()
  const fields = $derived(told(of).filter(({ key, lines }) => lines.length && (only?.includes(key) ?? true)))
</script>

<dl class="told">
  {#each fields as { key, label, lines } (key)}<dt>{label}</dt><dd><Lines {lines} /></dd>{/each}
</dl>
