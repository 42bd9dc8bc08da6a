<!-- The queue of the second line, by groups, with the state of its link. -->
<script lang="ts">
  import { Search, Volume2, VolumeX, WifiOff } from 'lucide'
  import type { Snippet } from 'svelte'
  import { advice, Icon, Line, type Schemas, session, to } from '../shell/kit'
  import { chime } from './chime.svelte'
  import Group from './Group.svelte'
  import PostChoice from './PostChoice.svelte'
  import { postFilter } from './postfilter.svelte'
  import { queue } from './queue.svelte'
  import { findGroup, groups } from './triage'
  import { t } from './words'

  // opened is the id of the stop whose page is open. The children stand before the decided stops.
  let { opened, children }: { opened?: string; children: Snippet } = $props()
  /** How many of the first groups a screen reader announces at once. */
  const announced = groups.indexOf('held')
  const isLive = $derived(queue.live && session.reachable)
  const losses = $derived(new Set(session.me?.losses?.map((loss) => advice(loss.notice))))
  const isPresent = (a: Schemas['Adjudication']) => a.stop?.at_post || (a.minor && findGroup(a) === 'waiting')
  const present = $derived(queue.cards.filter((a) => isPresent(a) && postFilter.admits(a)).length)
</script>

{#snippet rows(shown: readonly (typeof groups)[number][])}
  {#each shown as group (group)}
    {const records = $derived(queue.list(group, (a) => postFilter.admits(a)))}
    <!-- A discreet check waits for a verdict too, but its traveller is not among those whom the heading counts. -->
    {const elsewhere = $derived(group === 'waiting' ? records.filter((a) => !isPresent(a)) : [])}
    <Group {group} records={records.filter((a) => !elsewhere.includes(a))} {opened} />
    <Group group="elsewhere" records={elsewhere} {opened} />
  {/each}
{/snippet}

<header>
  <h1 id="queue-title">{queue.records ? t('queue.waiting', { n: present }) : t('nav.second')}</h1>
  {#if session.may('verdicts.decide')}
    <button type="button" class="quiet" role="switch" aria-checked={chime.on} aria-label={t('queue.sound')} title={t('queue.sound')}
      onclick={() => chime.choose(!chime.on)}><Icon of={chime.on ? Volume2 : VolumeX} /></button>
  {/if}
</header>
<div class="state">
  <div role="status">
    {#if !queue.records}<p class="hint">{t('app.starting')}</p>
    {:else if !isLive}<Line tone="warn" icon={WifiOff}>{t('queue.lost')}</Line>
    {:else if session.me?.stamp.connected === false}<Line tone="warn" icon={WifiOff}>{t('queue.cut')}</Line>
    {:else}<p class="hint">{t('queue.live')}</p>{/if}
  </div>
  {#each losses as notice (notice)}<div role="alert"><Line tone="warn">{notice}</Line></div>{/each}
  {#if chime.on && chime.blocked}<div role="status"><Line icon={VolumeX}>{t('queue.sound.blocked')}</Line></div>{/if}
  <PostChoice />
  {#if !queue.records}{#each [1, 2, 3] as row (row)}<div class="placeholder"></div>{/each}{/if}
</div>
<div aria-live="assertive">{@render rows(groups.slice(0, announced))}</div>
{@render rows(groups.slice(announced, -1))}
{@render children()}
<a class="button quiet" href={to('second', 'decided')}><Icon of={Search} />{t('queue.older')}</a>
{@render rows(['decided'])}

<style>
  header { display: flex; align-items: center; min-height: 44px; padding-inline-start: var(--gap); }
  h1 { flex: 1; margin: 0; font-size: 1rem; }
  header button { flex: none; width: 44px; min-height: 44px; }
  .state { padding-inline: var(--gap); font-size: var(--text-small); }
  .hint { margin: 0; font-size: .8rem; }
  .placeholder { height: 3.5rem; }
  a { margin-top: var(--gap); font-size: var(--text-small); text-align: start; }
</style>
