<!-- The top of an office page: the way back, the title with a line beside it, and the page's buttons. -->
<script lang="ts">
  import { ArrowLeft } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'

  type Props = { title: string; note?: string; back?: [address: string, label: string]; children?: Snippet }
  let { title, note, back, children }: Props = $props()
</script>

{#if back}<a class="back" href={back[0]}><Icon of={ArrowLeft} />{back[1]}</a>{/if}
<header class="top">
  <div><h1><bdi>{title}</bdi></h1>{#if note}<p class="hint">{note}</p>{/if}</div>
  {#if children}<div class="does">{@render children()}</div>{/if}
</header>
