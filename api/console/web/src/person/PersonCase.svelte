<!-- What has become of a listed person or a reported document: the owner's tasks, and each stop once. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { advice, country, date } from '../lib/words.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import { Reading } from '../office/read.svelte'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'
  import InFavour from '../stop/InFavour.svelte'
  import { describeCall, describePlace } from './stops'

  let { id }: { id: string } = $props()
  const newest = 5
  const found = new Reading<Schemas['PersonCase']>(() => answer(api.GET('/v1/entries/{entry}/case', { params: { path: { entry: id } } })))
  let showsAll = $state(false)
  void found.look()

  const findPartner = (stop: Schemas['CaseStop']) => (stop.country === session.me?.country ? undefined : stop.country)

  /** Gives the newest stops, and those that a task is about. */
  function listShown({ stops, tasks }: Schemas['PersonCase']): Schemas['CaseStop'][] {
    return stops.filter((stop, i) => showsAll || i < newest || tasks.some((task) => task.stop_ids.includes(stop.id)))
  }

  function describeIdentity({ names = [], birth, nationality, documents = [] }: Schemas['ShownIdentity']): string {
    const parts = [...names, birth && date(birth), nationality && country(nationality), ...documents.map((d) => d.number)]
    return parts.filter(Boolean).join(' · ')
  }
</script>

{#snippet row(stop: Schemas['CaseStop'])}
  {@const partner = findPartner(stop)}
  {@const place = describePlace({ ...stop, partner, at: stop.since })}
  <li>
    <strong>{advice(stop.title)}</strong> ·
    {#if session.may('verdicts.read')}<a href={partner ? to('reports') : to('second', stop.id)}>{place}</a>{:else}{place}{/if}
    {#if stop.calls_owner}<span class="mark">{describeCall(stop)}</span>{/if}
    {#if stop.held_twice}<span class="mark">{t('stops.twice')}</span>{/if}
    <InFavour lines={stop.in_favour} />
    {#if stop.shown}<p class="hint">{t('met.shown')} <bdi>{describeIdentity(stop.shown)}</bdi></p>
    {:else if stop.shown_unreachable}<p class="hint">{t('met.unreachable')}</p>{/if}
  </li>
{/snippet}

<section class="panel met" aria-labelledby="met">
  <h2 id="met">{t('met.title')}</h2>
  <Shown of={found}>
    {#snippet children(all)}
      {@const report = all.warrants[0]?.document}
      {@const shown = listShown(all)}
      {#if report?.number}
        <p><strong>{report.number}{report.number_to ? `–${report.number_to}` : ''}</strong>, {country(report.issuer ?? '')}</p>
      {/if}
      {#each all.tasks as { kind, urgent, text } (kind)}
        <p class="problem" role={urgent ? 'alert' : undefined}>{#if urgent}<strong>▲ {advice(text)}</strong>{:else}{advice(text)}{/if}</p>
      {/each}
      {#if shown.length}<ul>{#each shown as stop (stop.id)}{@render row(stop)}{/each}</ul>{:else}<p>{t('met.none')}</p>{/if}
      {#if shown.length < all.stops.length}<button type="button" onclick={() => (showsAll = true)}>{t('met.older')}</button>
      {:else if all.more}<p class="hint">{t('met.cut')}</p>{/if}
      {#if all.partial}<p class="hint">{t('met.partial')}</p>{/if}
    {/snippet}
  </Shown>
</section>

<style>
  ul { list-style: none; margin: 0; padding: 0; }
  li { padding: .5rem 0; overflow-wrap: anywhere; }
  li + li { border-top: 1px solid var(--line); }
  li p { margin: .2rem 0 0; }
  a { color: var(--main); }
</style>
