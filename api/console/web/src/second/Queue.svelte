<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { to } from '../route.svelte'
  import { session } from '../session.svelte'
  import { age } from '../words.svelte'
  import { chime } from './chime.svelte'
  import PostChoice from './PostChoice.svelte'
  import { postFilter } from './postfilter.svelte'
  import { queue } from './queue.svelte'
  import Record from './Record.svelte'
  import Row from './Row.svelte'
  import './second.css'
  import type { Group } from './triage'
  import { t } from './words'

  let { id }: { id: string } = $props()
  const refreshEvery = 60_000

  const isCutOff = $derived(session.me?.stamp.connected === false)
  const isLive = $derived(queue.live && session.reachable)
  const listShown = (group: Group) => queue.list(group, (a) => postFilter.admits(a))

  // What the cards say of the link changes with it.
  $effect(() => {
    void isCutOff
    untrack(() => void queue.refresh())
  })
  onMount(() => {
    void queue.start()
    const timer = setInterval(() => document.hidden || queue.refresh(), refreshEvery)
    return () => clearInterval(timer)
  })
  const otherReleases = $derived(queue.list('release').filter((a) => a.id !== id).length)
  const otherCalls = $derived(queue.list('call_owner').filter((a) => a.id !== id).length)
</script>

{#snippet rows(group: Group)}
  {@const records = listShown(group)}
  {#if records.length}
    <h2>{t(`queue.group.${group}`, { n: records.length })}</h2>
    <ul class="rows {group}">
      {#each records as a (a.id)}<li><Row of={a} open={a.id === id} /></li>{/each}
    </ul>
  {/if}
{/snippet}

<main id="content" class="wide queue" class:opened={id}>
  <section class="list">
    <h1>{queue.records ? t('queue.waiting', { n: listShown('waiting').length }) : t('nav.second')}</h1>
    <div class="liveness" class:cut={isCutOff}>
      {#if isLive && isCutOff}
        <p class="problem" role="status">{t('queue.cut', { age: age(session.me?.stamp.age_ms ?? 0) })}</p>
      {:else}
        <p class="hint" role="status">{t(isLive ? 'queue.live' : queue.records ? 'queue.lost' : 'app.starting')}</p>
      {/if}
      {#if session.may('verdicts.decide')}
        <label class="check">
          <input type="checkbox" checked={chime.on} onchange={(e) => chime.choose(e.currentTarget.checked)} /> {t('queue.sound')}
        </label>
      {/if}
    </div>
    <PostChoice />
    {#if chime.on && chime.blocked}<p class="problem" role="status">{t('queue.sound.blocked')}</p>{/if}
    <div aria-live="assertive">{@render rows('call_owner')}{@render rows('release')}</div>
    {@render rows('waiting')}
    {@render rows('conflict')}
    {@render rows('hand_over')}
    {@render rows('review')}
    {@render rows('decided')}
  </section>
  {#if id}
    <section class="one">
      <a class="button back" href={to('second')}>
        <span aria-hidden="true">←</span> {t('record.back')}
        {#if otherReleases}<span class="mark">{t('queue.releases', { n: otherReleases })}</span>{/if}
        {#if otherCalls}<span class="mark">{t('queue.group.call_owner', { n: otherCalls })}</span>{/if}
      </a>
      {#key id}<Record {id} place={queue.records?.find((a) => a.id === id)?.place} />{/key}
    </section>
  {/if}
</main>
