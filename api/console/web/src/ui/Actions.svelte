<!-- A row of buttons. On a phone the main one has a row of its own. -->
<script lang="ts">
  import type { Snippet } from 'svelte'

  let { children }: { children: Snippet } = $props()
</script>

<div class="actions">{@render children()}</div>

<style>
  .actions { display: flex; flex-wrap: wrap; gap: var(--gap); font-size: .92rem; }
  .actions > :global(button.main) { flex: 0 1 auto; width: auto; min-height: var(--control); font-size: 1rem; }
  @media (max-width: 40rem) {
    .actions { gap: .3rem; font-size: var(--text-small); }
    .actions > :global(*) { flex: 1 1 0; min-width: min-content; padding-inline: var(--gap); }
    .actions > :global(button.main) { flex: 1 1 100%; }
  }
</style>
