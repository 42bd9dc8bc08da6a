<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import { api, type Schemas } from '../lib/api'
  import { age, moment } from '../lib/words.svelte'
  import '../office/office.css'
  import { t } from '../office/words'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import { t as shell } from '../shell/words'
  import { queue } from '../stop/queue.svelte'
  import Note from '../ui/Note.svelte'
  import Activity from './Activity.svelte'
  import { checkBackup, checkCalendar, checkEntries, checkLinks, checkSupervisors, listPostTrouble } from './checks'
  import type { Item } from './item'
  import Items from './Items.svelte'
  import Loaded from './Loaded.svelte'
  import Posts from './Posts.svelte'
  import Present from './Present.svelte'
  import { listAttention, listDecisions } from './records'
  import { makeClearanceSource, makeSource, type Source } from './source'
  import { listArrests, listClearances, listEnded, listHeldTwice } from './tasks'
  import './today.css'

  const refreshEvery = 60_000
  const closed = new AbortController()
  const mayCount = session.may('statistics.exact')
  const day = makeSource<Schemas['Today']>((signal) => api.GET('/v1/today', { signal }), closed.signal)
  const cluster = makeSource<Schemas['ClusterStatus']>((signal) => api.GET('/v1/cluster', { signal }), closed.signal)
  const decides = session.may('verdicts.decide')
  const isOwner = session.may('entries.write')
  const stops = makeSource<Schemas['StopList']>((signal) => api.GET('/v1/stops', { signal }), closed.signal)
  let clearancesShown = 10
  const clearances = makeClearanceSource(() => clearancesShown, closed.signal)
  const sources: Source<unknown>[] = [cluster, mayCount && day, isOwner && stops, isOwner && clearances].filter((s) => !!s)
  const oldest = $derived(Math.min(...sources.map((source) => source.value?.at ?? Infinity)))
  const live = $derived(queue.live && session.me?.stamp.connected && cluster.value?.data.stamp.connected !== false)
  const calendar = $derived(cluster.value ? checkCalendar(cluster.value.data) : [])
  const unsupervised = $derived(checkSupervisors(cluster.value?.data.home))
  const troubled = $derived(listPostTrouble(cluster.value?.data.edge_posts?.troubled))
  const decisions = $derived(listDecisions(day.value?.data, queue.cards))
  let post = $state<string | null>(null)

  function readSources() {
    if (!document.hidden) for (const source of sources) if (!source.busy) void source.look()
  }
  function refresh() {
    readSources()
    if (!document.hidden) void queue.refresh()
  }
  function showOlderClearances() {
    clearancesShown += 50
    void clearances.look()
  }
  // A verdict changes the figures, and so may a link that comes back.
  const lastChange = $derived(queue.records?.[0]?.place)
  $effect(() => {
    void [lastChange, session.reachable]
    untrack(readSources)
  })
  onMount(() => {
    void queue.refresh()
    const timer = setInterval(refresh, refreshEvery)
    return () => {
      clearInterval(timer)
      closed.abort()
    }
  })
</script>

<svelte:document onvisibilitychange={refresh} />

{#snippet notices(name: string, title: string, items: Item[])}
  {#if items.length}
    <section class="panel" aria-labelledby="today-{name}">
      <h2 id="today-{name}">{title}</h2>
      <Items {items} />
    </section>
  {/if}
{/snippet}

<main id="content" class="wide office today">
  <header>
    <div>
      <h1>{shell('nav.today')}</h1>
      <p class="hint">{#if oldest < Infinity}{t('today.age', { at: moment(oldest), age: age(session.now - oldest) })}{/if}</p>
    </div>
    <button type="button" aria-disabled={sources.some((source) => source.busy)} onclick={refresh}>{t('today.refresh')}</button>
  </header>
  {#key day.value?.data.posts_to_call?.filter((post) => post.lacks).length ?? 0}<PostsToCall />{/key}
  {@render notices('twice', t('today.twice'), listHeldTwice(stops.value?.data))}
  {@render notices('decisions', t('today.decisions'), decisions)}
  {@render notices('calendar', t('today.calendar'), calendar)}
  {@render notices('supervisors', t('today.supervisors'), unsupervised)}
  {#if decides}
    <div class="panels">
      <section class="panel" aria-labelledby="today-waiting">
        <h2 id="today-waiting">{t('today.waiting')}</h2>
        {#if !live}<Note>{t(queue.live && session.reachable ? 'today.waiting.local' : 'today.waiting.stale')}</Note>{/if}
        {#if queue.records}<Present />{/if}
      </section>
      <section class="panel" aria-labelledby="today-attention">
        <h2 id="today-attention">{t('today.attention')}</h2>
        {#if queue.records}<Items items={listAttention(queue.cards)} />{/if}
      </section>
    </div>
  {/if}
  {@render notices('trouble', t('today.edges.trouble'), troubled)}
  {#if isOwner && !cluster.value?.data.home}
    <div class="panels tasks">
      <section class="panel" aria-labelledby="today-arrests">
        <h2 id="today-arrests">{t('today.arrests')}</h2>
        <Loaded source={stops}>{#snippet children(list)}<Items items={listArrests(list)} />{/snippet}</Loaded>
      </section>
      <section class="panel" aria-labelledby="today-cleared">
        <h2 id="today-cleared">{t('today.cleared')}</h2>
        <Loaded source={clearances}>{#snippet children(list)}<Items items={listClearances(list)} />{/snippet}</Loaded>
        {#if clearances.value?.data.more}<button type="button" onclick={showOlderClearances}>{t('today.cleared.older')}</button>{/if}
      </section>
    </div>
  {/if}
  {@render notices('ended', t('today.ended'), listEnded(stops.value?.data))}
  <section aria-label={t('today.figures')}>
    {#if mayCount}
      <Loaded source={day}>{#snippet children(counts)}<Activity day={counts} bind:post />{/snippet}</Loaded>
    {:else if decides}
      <p class="panel">{t('today.figures.hosted')}</p>
    {/if}
  </section>
  <div class="panels">
    {#each [['links', checkLinks], ['entries', checkEntries], ['backup', checkBackup]] as const as [name, check] (name)}
      <section class="panel" aria-labelledby="today-{name}">
        <h2 id="today-{name}">{t(`today.${name}`)}</h2>
        <Loaded source={cluster}>
          {#snippet children(status)}<Items items={check(status, day.problem ? undefined : day.value?.data)} />{/snippet}
        </Loaded>
      </section>
    {/each}
  </div>
  {#if day.value}<Loaded source={day}>{#snippet children(counts)}<Posts day={counts} {post} />{/snippet}</Loaded>{/if}
</main>
