<!-- The fields of an entry that hold something. -->
<script lang="ts">
  import Lines from '../office/parts/Lines.svelte'
  import { type Said, told } from './told'

  let { of }: { of: Said } = $props()
</script>

<dl class="told">
  {#each told(of).filter((field) => field.lines.length) as { key, label, lines } (key)}<dt>{label}</dt><dd><Lines {lines} /></dd>{/each}
</dl>
