<!-- The second line: the queue beside the page of one stop. A narrow screen has one or the other. -->
<script lang="ts">
  import { Inbox, UserRound } from 'lucide'
  import { onMount, untrack } from 'svelte'
  import { findStopId } from '../referral/standing'
  import { session, Tag, to } from '../shell/kit'
  import Empty from '../ui/Empty.svelte'
  import { hasTwoColumns } from '../ui/width.svelte'
  import List from './List.svelte'
  import { postFilter } from './postfilter.svelte'
  import { queue } from './queue.svelte'
  import Record from './Record.svelte'
  import { type Group, groups } from './triage'
  import { t } from './words'

  let { id }: { id: string } = $props()
  const refreshEvery = 60_000
  const isCutOff = $derived(session.me?.stamp.connected === false)
  const opened = $derived(queue.records?.find((a) => a.id === id))
  const stop = $derived(opened && findStopId(opened))
  const first = $derived(groups.slice(0, -1).flatMap((group) => queue.list(group, (a) => postFilter.admits(a)))[0])
  const countOthers = (group: Group) => queue.list(group).filter((a) => findStopId(a) !== stop).length
  const otherReleases = $derived(countOthers('release'))
  const otherCalls = $derived(countOthers('held_twice') + countOthers('call_owner'))

  // What the rows say of the link changes with it.
  $effect(() => {
    void isCutOff
    untrack(() => void queue.refresh())
  })
  onMount(() => {
    void queue.start()
    const timer = setInterval(() => document.hidden || queue.refresh(), refreshEvery)
    return () => clearInterval(timer)
  })
</script>

{#snippet empty()}
  {#if queue.records && !first}<Empty icon={Inbox}><p>{t('queue.empty')}</p></Empty>{/if}
{/snippet}

<main id="content" class={['queue', { opened: id }]}>
  <section class="list" aria-labelledby="queue-title">
    <List opened={stop}>{#if !hasTwoColumns()}{@render empty()}{/if}</List>
  </section>
  {#if id}
    <div class="one">
      {#if !hasTwoColumns() && otherReleases + otherCalls}
        <a class="tags" href={to('second')}>
          {t('queue.others')}
          {#if otherReleases}<Tag tone="good">{t('queue.releases', { n: otherReleases })}</Tag>{/if}
          {#if otherCalls}<Tag tone="warn">{t('queue.group.call_owner', { n: otherCalls })}</Tag>{/if}
        </a>
      {/if}
      {#key id}<Record {id} place={JSON.stringify([opened?.place, opened?.stop?.leads])} />{/key}
    </div>
  {:else if hasTwoColumns()}
    <div class="one none">
      {@render empty()}
      {#if first}
        <Empty icon={UserRound}>
          <p>{t('queue.choose')}</p>
          <a class="button main" href={to('second', first.id)}>{t('queue.first')}</a>
        </Empty>
      {/if}
    </div>
  {/if}
</main>

<style>
  main { flex: 1; display: grid; grid-template-columns: minmax(0, 1fr); }
  .list { padding: .3rem var(--gap) 1rem; background: var(--card); }
  .one { padding: .3rem var(--pad) 2rem; }
  .none { justify-self: center; max-width: 30rem; padding-top: 18vh; }
  .none a { margin-top: var(--gap); }
  .tags { min-height: 44px; margin: 0; color: var(--main); font-size: var(--text-small); font-weight: 600; text-decoration: none; }
  @media (max-width: 59.99rem) {
    /* Readers still get the screen's heading. */
    .opened .list { position: absolute; width: 1px; height: 1px; padding: 0; overflow: hidden; clip-path: inset(50%); }
    .opened .list > :global(:not(header)), .opened .list :global(button) { display: none; }
  }
  @media (min-width: 60rem) {
    main { grid-template-columns: clamp(17rem, 23vw, 22rem) minmax(0, 1fr); align-items: start; }
    .list { position: sticky; top: var(--header-height); height: calc(100vh - var(--header-height)); overflow-y: auto; }
    .list { border-inline-end: 1px solid var(--rule); scroll-padding: var(--gap); }
    .one:not(.none) { max-width: 72rem; padding: var(--gap) 1.25rem 2rem; }
  }
  /* Beside an open stop the queue is narrow, so that both faces and the table fit on a laptop. */
  @media (min-width: 60rem) and (max-width: 99.99rem) {
    main.opened { grid-template-columns: 14rem minmax(0, 1fr); }
    .opened .one { padding-inline: var(--gap); }
  }
</style>
