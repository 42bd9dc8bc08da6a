<!-- One subject of an office page, under its heading. aside stands beside the heading. -->
<script lang="ts">
  import type { Snippet } from 'svelte'

  let { title, aside, children }: { title: string; aside?: Snippet; children: Snippet } = $props()
  const id = $props.id()
</script>

<section class="panel" aria-labelledby={id}>
  <div class="heading"><h2 {id}>{title}</h2>{@render aside?.()}</div>
  {@render children()}
</section>
