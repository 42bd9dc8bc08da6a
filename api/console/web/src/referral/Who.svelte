<script lang="ts">
  import { untrack } from 'svelte'
  import { advice, session } from '../shell/kit'
  import { findPresented, type Presented, watchView } from '../stop/presented.svelte'
  import { findStopId, type Standing } from './standing'

  // The traveller whom an order is about: his photo, his ticket and the name that he presented.
  // They are fetched once in view, unless fetches is off because the screen reads the whole attachment itself.
  // With isBrief he is named in the run of a sentence.
  type Props = { record: Standing; note?: string; fetches?: boolean; isBrief?: boolean }
  let { record, note = '', fetches = true, isBrief = false }: Props = $props()
  let known = $state.raw<Presented>()
  let inView = $state(false)
  const stop = $derived(findStopId(record))
  const specimen = $derived(record.view?.warnings?.find(({ kind }) => kind === 'specimen'))
  const isAtPost = $derived(record.stop?.at_post)
  const observe = watchView((isSeen) => (inView = isSeen))

  $effect.pre(() => {
    const found = (known = findPresented(stop))
    if (isAtPost) return found.hold()
  })
  $effect(() => {
    const shown = record
    if (known && fetches && isAtPost && inView && session.reachable) untrack(() => known?.load(shown))
  })
</script>

{#if isBrief}
  <span {@attach observe}>
    <bdi>{known?.name}</bdi>{#if record.stop}{known?.name ? ', ' : ''}<span class="number">№ {record.stop.ticket}</span>{/if}</span>
{:else}
  <span class="presented" {@attach observe}>
    {#if known?.photo}<img src={known.photo} alt="" />{/if}
    <span>
      <strong><bdi>{known?.name}</bdi></strong>
      <small>
        {#if record.stop}<b class="ticket">№ {record.stop.ticket}</b>{/if}
        {[specimen && advice(specimen.text), note].filter(Boolean).join(' · ')}
      </small>
    </span>
  </span>
{/if}

<style>
  .presented { display: flex; align-items: center; gap: .6rem; margin-bottom: .2rem; line-height: 1.25; overflow-wrap: anywhere; }
  img { flex: none; width: 2.75rem; height: 3rem; border-radius: var(--radius); object-fit: cover; }
  strong { font-size: 1.05rem; }
  small { display: block; color: var(--soft); font-size: var(--text-small); font-weight: 400; }
  .number { white-space: nowrap; }
  .ticket { margin-inline-end: .2rem; color: var(--ink); white-space: nowrap; }
</style>
