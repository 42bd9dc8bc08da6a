<script lang="ts">
  import type { Line } from '../../person/told'

  let { lines }: { lines: Line[] } = $props()
</script>

{#each lines as line, i (i)}<span class="line"><bdi>{line.text}</bdi>{#if line.note}{' '}<span class="note">{line.note}</span>{/if}</span>{:else}<span class="note">–</span>{/each}
