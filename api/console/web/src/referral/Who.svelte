<script lang="ts">
  import { untrack } from 'svelte'
  import { findPresented, type Presented } from '../stop/presented.svelte'
  import { session } from '../account/session.svelte'
  import { findStopId, type Standing } from './standing'
  import { advice } from '../lib/words.svelte'

  // The traveller whom an order is about: his photo, his ticket and the name that he presented.
  // They are fetched once in view, unless fetches is off because the screen reads the whole attachment itself.
  let { record, note = '', fetches = true }: { record: Standing; note?: string; fetches?: boolean } = $props()
  let known = $state.raw<Presented>()
  let inView = $state(false)
  const stop = $derived(findStopId(record))
  const specimen = $derived(record.view?.warnings?.find(({ kind }) => kind === 'specimen'))
  const isAtPost = $derived(record.stop?.at_post)

  function observe(element: HTMLElement) {
    const observer = new IntersectionObserver((seen) => (inView = seen.at(-1)!.isIntersecting))
    observer.observe(element)
    return () => observer.disconnect()
  }

  $effect.pre(() => {
    const found = (known = findPresented(stop))
    if (isAtPost) return found.hold()
  })
  $effect(() => {
    const shown = record
    if (known && fetches && isAtPost && inView && session.reachable) untrack(() => known?.load(shown))
  })
</script>

<span class="presented" {@attach observe}>
  {#if known?.photo}<img src={known.photo} alt="" />{/if}
  <span>
    {#if record.stop}<b class="ticket">№ {record.stop.ticket}</b>{/if}
    <strong><bdi>{known?.name}</bdi></strong>
    <small>{[specimen && advice(specimen.text), note].filter(Boolean).join(' · ')}</small>
  </span>
</span>

<style>
  .presented { display: flex; align-items: center; gap: .6rem; margin-bottom: .2rem; line-height: 1.2; overflow-wrap: anywhere; }
  img { flex: none; width: 3rem; height: 3.4rem; border-radius: .4rem; object-fit: cover; }
  b { margin-inline-end: .2rem; padding: 0 .3rem; border: 1.5px solid; border-radius: .3rem; font-size: .88rem; white-space: nowrap; }
  strong { display: inline-block; font-size: 1.1rem; }
  small { display: block; font-size: .8rem; font-weight: 400; }
</style>
