<script lang="ts">
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'
  import { queue } from '../stop/queue.svelte'
  import Row from '../stop/Row.svelte'
  import { findGroup, groups, isDangerous } from '../stop/triage'
  import Items from './Items.svelte'

  // The travellers at the posts, in the queue's order. Of those who merely wait, only the first are shown.
  const mostShown = 3
  const present = $derived(groups.flatMap((group) => queue.list(group, (a) => Boolean(a.stop?.at_post))))
  const later = $derived(present.filter((a) => findGroup(a) === 'waiting').slice(mostShown))
  const shown = $derived(present.filter((a) => !later.includes(a) || isDangerous(a)))
  const n = $derived(present.length - shown.length)
</script>

{#if shown.length}
  <ul class="cards">{#each shown as a (a.id)}<li><Row of={a} /></li>{/each}</ul>
{:else}
  <Items items={[{ level: 'good', text: t('today.waiting.none') }]} />
{/if}
{#if n}<Items items={[{ level: 'warn', text: t('today.more', { n }), href: to('second') }]} />{/if}
