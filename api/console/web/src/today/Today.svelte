<!-- Whether anything needs the reader, and how the whole country stands. -->
<script lang="ts">
  import { Check, RefreshCw } from 'lucide'
  import { onMount, untrack } from 'svelte'
  import { api, Card, Chart, Empty, Head, Icon, moment, Note, type Schemas, session, t, Tabs, to } from '../office/kit'
  import { t as shell } from '../shell/words'
  import { queue } from '../stop/queue.svelte'
  import Activity from './Activity.svelte'
  import Country from './Country.svelte'
  import { listCountryTasks } from './country'
  import { listBars } from './counts'
  import { listClearances, listEnded, listPersonTasks, listTrails } from './persons'
  import { makeClearanceSource, makeSource, readSources, type Source } from './source'
  import Stats from './Stats.svelte'
  import { sortTasks } from './task'
  import Tasks from './Tasks.svelte'
  import { listPresent, listTravellerTasks } from './travellers'
  import { arrangePosts, doubtUnit, listEdgePosts, listPartners, listServers, type Unit } from './units'
  import { cluster, edgePosts, listSources, readCountry } from './watch.svelte'

  let { id }: { id: string } = $props()
  const refreshEvery = 10_000
  const [decides, isOwner, mayCount] = ['verdicts.decide', 'entries.write', 'statistics.exact'].map((may) => session.may(may))
  const counts = makeSource<Schemas['Today']>((signal) => api.GET('/v1/today', { signal }))
  const stops = makeSource<Schemas['StopList']>((signal) => api.GET('/v1/stops', { signal }))
  let clearancesShown = 10
  const clearances = makeClearanceSource(() => clearancesShown)
  /** Each read of these stands in the log, so they are read when something has changed, and else once a minute. */
  const audited: Source<unknown>[] = [mayCount && counts, isOwner && stops, isOwner && clearances].filter((s) => !!s)
  const sources = $derived([...listSources(true), ...audited])
  const failed = $derived(sources.filter((source) => source.problem))
  const oldest = $derived(Math.min(...failed.map((source) => source.value?.at ?? 0)))
  let tab = $state('tasks')

  const [status, day] = $derived([cluster.value?.data, counts.value?.data])
  const doubt = (units: Unit[]) => (cluster.problem ? units.map(doubtUnit) : units)
  const servers = $derived(doubt(status && !status.home ? listServers(status) : []))
  const edges = $derived(doubt(listEdgePosts({ status, edges: edgePosts.value?.data.items, day })))
  const abroad = $derived(doubt(status ? listPartners(status) : []))
  const knowsPosts = $derived(!status?.home && !!(day ?? edgePosts.value))
  const present = $derived(listPresent(decides && queue.records ? queue.cards : undefined, stops.value?.data))
  const isLive = $derived(queue.live && session.me?.stamp.connected && status?.stamp.connected !== false)
  const tasks = $derived.by(() => {
    const persons = listPersonTasks(stops.value?.data)
    const travellers = decides ? listTravellerTasks(queue.cards, day, persons.flatMap((task) => task.tickets)) : []
    return sortTasks([...persons, ...travellers, ...(status ? listCountryTasks(status) : []), ...listTrails(stops.value?.data)])
  })
  const heading = $derived(`${t('today.tasks')} · ${tasks.length}`)
  const tabs = $derived([{ key: 'tasks', label: heading }, { key: 'recent', label: t('today.recent') }])
  const isKnown = $derived(sources.every((source) => source.value && !source.problem) && (!decides || isLive))

  let lastRead = { at: 0, index: 0 }
  function readAudited(): void {
    lastRead = { at: Date.now(), index: status?.applied_index ?? 0 }
    readSources(audited)
  }
  function refresh(): void {
    void readCountry(true)
    readAudited()
    if (decides && !document.hidden) void queue.refresh()
  }
  function follow(): void {
    const pause = status?.applied_index === lastRead.index ? 6 * refreshEvery : 2 * refreshEvery
    if (Date.now() - lastRead.at >= pause) refresh()
    else void readCountry(true)
  }
  function showOlderClearances(): void {
    clearancesShown += 50
    void clearances.look()
  }
  // A verdict changes the figures, and so may a link that comes back.
  const lastChange = $derived(queue.records?.[0]?.place)
  $effect(() => {
    void [lastChange, session.reachable]
    untrack(readAudited)
  })
  onMount(() => {
    refresh()
    const timer = setInterval(follow, refreshEvery)
    return () => clearInterval(timer)
  })
</script>

<svelte:document onvisibilitychange={refresh} />

{#snippet panel()}
  {#if tab === 'recent'}
    {const recent = $derived([...listEnded(stops.value?.data), ...listClearances(clearances.value?.data)])}
    <Tasks tasks={recent} />
    {#if clearances.value?.data.more}<button type="button" onclick={showOlderClearances}>{t('met.older')}</button>{/if}
    {#if !recent.length}<p class="hint">{t('today.recent.none')}</p>{/if}
  {:else}
    {#if decides && !isLive}<Note>{t(queue.live && session.reachable ? 'today.waiting.local' : 'today.waiting.stale')}</Note>{/if}
    <Tasks {tasks} />
    {#if !tasks.length && isKnown}<Empty icon={Check}><p>{t('today.tasks.none')}</p></Empty>{/if}
  {/if}
{/snippet}

{#if id === 'activity' && mayCount}
  <main id="content" class="wide office"><Activity {day} /></main>
{:else}
  <main id="content" class="wide office today">
    <Head title={shell('nav.today')} note={failed.length || !cluster.value ? '' : t('today.live', { at: moment(cluster.value.at) })}>
      {#if session.me?.role === 'auditor'}<a class="button main" href={to('log')}>{t('today.log')}</a>{/if}
      <button type="button" class="quiet" onclick={refresh}><Icon of={RefreshCw} />{t('today.refresh')}</button>
    </Head>
    {#if failed.length}<Note>{oldest ? t('today.stale', { at: moment(oldest) }) : t('today.failed')}</Note>{/if}
    <div class="columns">
      <div class="side">
        <section class="panel" aria-label={t('today.tasks')}>
          {#if isOwner && !status?.home}
            <Tabs label={t('today.tasks')} shown={tab} {tabs} choose={(key) => (tab = key)}>{@render panel()}</Tabs>
          {:else}<h2>{heading}</h2>{@render panel()}{/if}
        </section>
        {#if day}
          <Card title={t('today.by_hour')}>
            {#snippet aside()}<a class="hint" href={to('today', 'activity')}>{t('today.details')}</a>{/snippet}
            <Chart title={t('today.by_hour')} bars={listBars(day, day.all, 'searches')} height={90} unknown={t('today.unknown')} />
          </Card>
        {:else if decides && !mayCount}<p class="hint">{t('today.figures.hosted')}</p>{/if}
      </div>
      <div class={['whole', { brief: !mayCount }]}>
        <Stats {status} {day} {present} {edges} {knowsPosts} />
        {#if status}
          <Country {status} {day} {servers} posts={arrangePosts(edges, present ?? [], { status, day })} partners={abroad} {knowsPosts} />
        {:else}<div class="placeholder"></div>{/if}
      </div>
    </div>
  </main>
{/if}

<style>
  .today :global([role='tabpanel']) { padding-top: 0; }
  /* On a wide screen the page is as high as the window, and its two long cards move inside. */
  @media screen and (min-width: 75rem) {
    .today, .side, .whole { display: flex; flex-direction: column; }
    .today { flex: 1 1 0; min-height: 34rem; padding-bottom: 0; }
    .columns { flex: 1 1 0; display: grid; grid-template-columns: 1.85fr 1fr; gap: var(--pad); min-height: 0; }
    .side, .whole { min-width: 0; min-height: 0; }
    .whole { order: -1; }
    .side > :global(:first-child), .whole > :global(.panel) { flex: 1 1 0; overflow-y: auto; }
    .whole > :global(.panel) { display: flex; flex-direction: column; }
    .whole.brief > :global(.panel) { flex: 0 1 auto; }
  }
  @media (max-width: 74.99rem) {
    .side > section { max-height: 90vh; overflow-y: auto; }
  }
</style>
