<!-- One thing that happened in a stop, as an item of a list: what, who and when, and any details. -->
<script lang="ts">
  import type { IconNode } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from '../ui/Icon.svelte'

  type Props = { icon: IconNode; what: string; by: string; isVoid?: boolean; children?: Snippet; action?: Snippet }
  let { icon, what, by, isVoid = false, children, action }: Props = $props()
</script>

<li>
  <Icon of={icon} />
  <div>
    <strong class={{ void: isVoid }}><bdi>{what}</bdi></strong> <span class="hint">{by}</span>
    {@render children?.()}
  </div>
  {@render action?.()}
</li>

<style>
  li { display: flex; align-items: start; gap: .6rem; padding: .4rem 0; font-size: var(--text-small); line-height: 1.3; }
  li > :global(svg) { color: var(--soft); }
  li > :global(button) { flex: none; min-height: 44px; margin-block: -.8rem; }
  div { flex: 1; min-width: 0; overflow-wrap: anywhere; }
  div > :global(p) { margin: .1rem 0; }
  .void { text-decoration: line-through; }
</style>
