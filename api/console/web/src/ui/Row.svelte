<!-- A row of two lines, in a `<ul class="rows">`. With an address, the whole row opens it. The children stand at its end. -->
<script lang="ts">
  import { Check, ChevronRight, type IconNode, Info, TriangleAlert } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import type { Tone } from './tone'

  type Props = { title: string; note?: string; tone?: Tone; icon?: IconNode; href?: string; children?: Snippet }
  let { title, note, tone, icon, href, children }: Props = $props()
  const usual = $derived(tone === 'good' ? Check : tone === 'warn' || tone === 'danger' ? TriangleAlert : Info)
</script>

<li data-tone={tone}>
  <svelte:element this={href ? 'a' : 'div'} {href}>
    {#if icon || tone}<Icon of={icon ?? usual} />{/if}
    <span><strong><bdi>{title}</bdi></strong> {#if note}<span class="note"><bdi>{note}</bdi></span>{/if}</span>
    {#if href && !children}<Icon of={ChevronRight} />{/if}
  </svelte:element>
  {@render children?.()}
</li>
