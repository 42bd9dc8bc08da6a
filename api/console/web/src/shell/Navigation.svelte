<script lang="ts">
  import type { IconNode } from 'lucide'
  import { onMount } from 'svelte'
  import { session } from '../account/session.svelte'
  import Icon from '../ui/Icon.svelte'
  import { addRootClass } from '../ui/rootclass'
  import { allowed, route, to } from './route.svelte'
  import type { Screen } from './screens'
  import { sections } from './sections'
  import { troubles } from './troubles.svelte'
  import { describeWaiting } from './waiting'
  import { t } from './words'

  const all = $derived(allowed())
  const current = $derived(route.screen)

  // An officer has a few plain tabs. Others have sections, in a sidebar on a wide screen and in rows on a tablet.
  // On a phone one row slides sideways, and a button unfolds it.
  const long = $derived(all.length > 3 && session.me?.role !== 'officer')
  $effect(() => {
    document.body.classList.toggle('with-sidebar', long)
    return () => document.body.classList.remove('with-sidebar')
  })
  $effect(() => (long && current?.in !== 'border' ? addRootClass('dense') : undefined))
  let icons = $state.raw<Record<string, IconNode>>()
  $effect(() => {
    if (long) import('./icons').then((part) => (icons = part.icons), () => (icons = {}))
  })
  let unfolded = $state(false)
  let nav = $state<HTMLElement>()
  let width = $state(0)
  $effect(() => {
    void [session.waiting, width] // its number widens the row, turning the tablet shortens it
    const link = current && nav?.querySelector<HTMLElement>('[aria-current]')
    // The row begins with a whole tab. It alone is moved: whoever reads further down stays there.
    if (!nav) return
    const tabs = [...nav.querySelectorAll('a')]
    const room = nav.clientWidth
    const end = link ? link.offsetLeft + link.offsetWidth : 0
    nav.scrollLeft = tabs.find((tab) => end - tab.offsetLeft <= room)?.offsetLeft ?? 0
  })

  // What could not be loaded is loaded when its screen is opened.
  onMount(() => all.forEach((s) => s.watch?.().catch(() => {})))
</script>

{#snippet tab(s: Screen)}
  {const count = $derived(s.waiting?.() ?? troubles[s.at])}
  <a href={to(s.at)} aria-current={s === current ? 'page' : undefined} onclick={() => (unfolded = false)}>
    {#if long}<Icon of={icons?.[s.at] ?? []} />{/if}{t(s.title)}
    {#if count}<span class="count" aria-hidden="true">{count}</span>{/if}
  </a>
{/snippet}

{#if all.length > 1 && (icons || !long)}
  <nav class={['screens', { long, crowded: all.length > 12, unfolded }]} aria-label={t('nav.label')}>
    {#if long}<p class="brand"><img src="/icon.svg" alt="" width="28" height="28" />{t('app.title')}</p>{/if}
    <div bind:this={nav} bind:clientWidth={width}>
      {#each sections as section (section)}
        {const inside = $derived(all.filter((s) => s.in === section))}
        {const name = $derived(t(`nav.${section}`))}
        {#if long && inside.length}
          <div class="section" role="group" aria-label={name}>
            {#if section !== 'today'}<div class="section-name" aria-hidden="true">{name}</div>{/if}
            {#each inside as s (s.at)}{@render tab(s)}{/each}
          </div>
        {:else}
          {#each inside as s (s.at)}{@render tab(s)}{/each}
        {/if}
      {/each}
    </div>
    {#if long}
      <button type="button" class="quiet" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>{t('nav.more')}</button>
    {/if}
  </nav>
  <p class="unseen" role="status">{describeWaiting()}</p>
{/if}
