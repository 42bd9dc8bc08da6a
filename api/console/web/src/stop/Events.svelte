<!-- A list of events under its heading. -->
<script lang="ts">
  import type { Snippet } from 'svelte'

  let { title, children }: { title: string; children: Snippet } = $props()
</script>

<div>
  <h3>{title}</h3>
  <ol aria-label={title}>{@render children()}</ol>
</div>

<style>
  h3 { margin: var(--gap) 0 0; font-size: .8rem; }
  ol { margin: 0; padding: 0; list-style: none; }
</style>
