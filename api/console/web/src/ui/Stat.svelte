<!-- One figure, in a `<div class="stats">`. The note below it says what to make of it. -->
<script lang="ts">
  import type { Tone } from './tone'

  let { label, figure, note, tone, href }: { label: string; figure: string; note?: string; tone?: Tone; href?: string } = $props()
</script>

<svelte:element this={href ? 'a' : 'div'} {href} class="stat" data-tone={tone ?? 'plain'}>
  <span>{label}</span> <strong>{figure}</strong> <small>{note}</small>
</svelte:element>
