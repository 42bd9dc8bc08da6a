<!-- Rare fields. They open by themselves when they hold something, and only the reader closes them. -->
<script lang="ts">
  import type { Snippet } from 'svelte'

  let { title, filled, children }: { title: string; filled: boolean; children: Snippet } = $props()
  let open = $state(false)
  $effect(() => {
    if (filled) open = true
  })
</script>

<details class="fold" bind:open>
  <summary>{title}</summary>
  {@render children()}
</details>
