<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { advice } from '../lib/words.svelte'
  import { findStopId, type Standing } from '../referral/standing'
  import { to } from '../shell/route.svelte'
  import { chime } from './chime.svelte'
  import PostChoice from './PostChoice.svelte'
  import { postFilter } from './postfilter.svelte'
  import { queue } from './queue.svelte'
  import Record from './Record.svelte'
  import Row from './Row.svelte'
  import './second.css'
  import { findGroup, type Group, groups } from './triage'
  import { t } from './words'

  let { id }: { id: string } = $props()
  const refreshEvery = 60_000
  /** How many of the first groups a screen reader announces at once. */
  const announced = groups.indexOf('held')

  const isCutOff = $derived(session.me?.stamp.connected === false)
  const isLive = $derived(queue.live && session.reachable)
  const losses = $derived(new Set(session.me?.losses?.map((loss) => advice(loss.notice))))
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
  const isPresent = (a: Schemas['Adjudication']) => a.stop?.at_post || (a.minor && findGroup(a) === 'waiting')
  const present = $derived(queue.cards.filter((a) => isPresent(a) && postFilter.admits(a)).length)
  const opened = $derived(queue.records?.find((a) => a.id === id))
  const isOpen = (a: Standing) => !!opened && findStopId(a) === findStopId(opened)
  const countOthers = (group: Group) => queue.list(group).filter((a) => !isOpen(a)).length
  const otherReleases = $derived(countOthers('release'))
  const otherCalls = $derived(countOthers('held_twice') + countOthers('call_owner'))
</script>

{#snippet rows(group: Group)}
  {@const records = listShown(group)}
  {#if records.length}
    <h2>{t(`queue.group.${group}`, { n: records.length })}</h2>
    <ul class="rows" class:release={group === 'release'}>
      {#each records as a (a.id)}<li><Row of={a} open={isOpen(a)} /></li>{/each}
    </ul>
  {/if}
{/snippet}

<main id="content" class="wide queue" class:opened={id}>
  <section class="list">
    <h1>{queue.records ? t('queue.waiting', { n: present }) : t('nav.second')}</h1>
    <div class="liveness">
      <p class="hint" role="status">
        {t(isLive ? (isCutOff ? 'queue.cut' : 'queue.live') : queue.records ? 'queue.lost' : 'app.starting')}
      </p>
      {#if session.may('verdicts.decide')}
        <label class="check">
          <input type="checkbox" checked={chime.on} onchange={(e) => chime.choose(e.currentTarget.checked)} /> {t('queue.sound')}
        </label>
      {/if}
    </div>
    {#each losses as notice (notice)}<p class="problem" role="alert">{notice}</p>{/each}
    <PostChoice />
    {#if chime.on && chime.blocked}<p class="problem" role="status">{t('queue.sound.blocked')}</p>{/if}
    <div aria-live="assertive">{#each groups.slice(0, announced) as group (group)}{@render rows(group)}{/each}</div>
    {#each groups.slice(announced) as group (group)}
      {#if group === 'decided'}<p><a class="button" href={to('second', 'decided')}>{t('queue.older')}</a></p>{/if}
      {@render rows(group)}
    {/each}
  </section>
  {#if id}
    <section class="one">
      <a class="button back" href={to('second')}>
        <span aria-hidden="true">←</span> {t('record.back')}
        {#if otherReleases}<span class="mark">{t('queue.releases', { n: otherReleases })}</span>{/if}
        {#if otherCalls}<span class="mark">{t('queue.group.call_owner', { n: otherCalls })}</span>{/if}
      </a>
      {#key id}<Record {id} place={JSON.stringify([opened?.place, opened?.stop?.leads])} />{/key}
    </section>
  {/if}
</main>
