<script lang="ts">
  import type { Item } from './item'

  let { items }: { items: Item[] } = $props()
  const signs = { good: '✓', unknown: '?', warn: '▲', bad: '✕' }
</script>

{#snippet line(item: Item)}
  <span class="level {item.level}" aria-hidden="true">{item.order ? '!' : signs[item.level]}</span>
  <span class="what"><bdi>{item.text}</bdi> {#if item.note}<span class="note">{item.note}</span>{/if}</span>
{/snippet}

<ul class="items">
  {#each items as item, i (i)}
    <li class:urgent={item.level === 'bad'} data-order={item.order}>
      {#if item.href}
        <a href={item.href}>{@render line(item)}<span aria-hidden="true">›</span></a>
      {:else}
        <div>{@render line(item)}</div>
      {/if}
    </li>
  {/each}
</ul>
