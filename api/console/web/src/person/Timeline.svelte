<!-- What has happened to a listed person or a reported document, the newest first: each stop once, clearances and warrants. -->
<script lang="ts">
  import { Check, CircleOff, type IconNode, Plus } from 'lucide'
  import {
    Act, advice, answer, api, Card, country, date, day, Icon, moment, Note, type Reading, type Schemas, session, Shown, t, Tag, to,
  } from '../office/kit'
  import InFavour from '../stop/InFavour.svelte'
  import Marks from '../stop/Marks.svelte'
  import { t as second } from '../stop/words'
  import type { Tone } from '../ui/tone'
  import { describeCall, locateStop, looks, namePlace } from './stops'

  type Stop = Schemas['CaseStop']
  type Clearance = Schemas['ListedClearance']
  type Entry = Schemas['Entry']
  type Happening = { at: string; look: readonly [IconNode, Tone]; stop?: Stop; clearance?: Clearance; title?: string; note?: string }
  // A person's page has the first task in its banner. A document has no warrants, and all of its tasks here.
  let { story, warrants = [] }: { story: Reading<Schemas['PersonCase']>; warrants?: Entry[] } = $props()
  const newest = 7
  let showsAll = $state(false)
  let revoked = $state<string[]>([])

  function listHappenings({ stops, clearances, warrants }: Schemas['PersonCase']): Happening[] {
    const listings = warrants.flatMap(({ listings = [], case_reference: note = '' }) => listings.map((one) => ({ ...one, note })))
    const isReturn = ({ from, note }: (typeof listings)[number]): boolean =>
      listings.some((earlier) => earlier.note === note && Date.parse(earlier.withdrawn ?? '') <= Date.parse(from))
    const all: Happening[] = [
      ...stops.map((stop) => ({ at: stop.since, look: looks[stop.outcome], stop })),
      ...clearances.map((clearance) => ({ at: clearance.at, look: [Check, 'good'] as const, clearance })),
      ...listings.flatMap((one): Happening[] => [
        { at: one.from, look: [Plus, 'calm'], title: t(isReturn(one) ? 'met.relisted' : 'met.listed'), note: one.note },
        ...(one.withdrawn ? [{ at: one.withdrawn, look: [CircleOff, 'plain'] as const, title: nameEnding(one), note: one.note }] : []),
      ]),
    ]
    return all.sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
  }
  /** What still has an effect is never folded away. */
  const isCurrent = ({ stop, clearance }: Happening): boolean =>
    !!clearance || stop?.outcome === 'held' || !!story.value?.tasks.some((task) => task.stop_ids.includes(stop?.id ?? ''))

  /** The owner's word that a warrant is executed is no arrest. */
  const nameEnding = ({ end_kind: kind }: Schemas['Listing']) =>
    t(kind === 'executed' ? 'met.executed' : kind ? `end.${kind}` : 'status.withdrawn')

  function describeIdentity({ names = [], birth, nationality, documents = [] }: Schemas['ShownIdentity']): string {
    const parts = [...names, birth && date(birth), nationality && country(nationality), ...documents.map((d) => d.number)]
    return parts.filter(Boolean).join(' · ')
  }
</script>

{#snippet stopped(stop: Stop)}
  {const isAbroad = $derived(!!locateStop(stop).partner)}
  {const ticket = $derived(stop.ticket ? t('stops.ticket', { ticket: stop.ticket }) : t('decided.unticketed'))}
  <strong>{advice(stop.title)} · {namePlace(stop)}</strong>
  {#if stop.calls_owner}<Tag tone="danger">{describeCall(stop)}</Tag>{/if}
  {#if stop.held_twice}<Tag tone="danger">{t('stops.twice')}</Tag>{/if}
  <InFavour lines={stop.in_favour} />
  <Marks of={stop.warnings} />
  {#if stop.note}<p><q><bdi>{stop.note}</bdi></q></p>{/if}
  {#if stop.outcome === 'handed_over' && stop.handed_over_at}<p>{t('met.handed_over', { at: moment(stop.handed_over_at) })}</p>{/if}
  <p class="hint">
    {#if session.may('verdicts.read')}<a href={isAbroad ? to('reports') : to('second', stop.id)}>{ticket}</a>{:else}{ticket}{/if}
    {#if session.may('evidence.export') && session.may('audit.read') && stop.verdict === 'confirmed' && !isAbroad}
      · <a href={to('log', `dossier/${stop.id}`)}>{t('dossier')}</a>
    {/if}
    {#if stop.shown}· {t('met.shown')} <bdi>{describeIdentity(stop.shown)}</bdi>
    {:else if stop.shown_unreachable}· {t('met.unreachable')}{/if}
  </p>
  {#if stop.can_be_freed || (stop.outcome === 'freed' && session.may('entries.write'))}
    {const in_error = $derived(stop.outcome === 'freed')}
    <Act label={t(in_error ? 'freed.undo' : 'freed.go')} help={t(in_error ? 'freed.undo.help' : 'freed.help')} asksReason
      look={in_error ? 'quiet' : undefined} body={in_error} done={() => story.look()}
      send={({ header, reason, signal }) => answer(api.POST('/v1/stops/{adjudication}/freed', {
        params: { path: { adjudication: stop.id }, header }, body: { reason, in_error }, signal,
      }))} />
  {/if}
{/snippet}

{#snippet cleared(one: Clearance)}
  <strong>{[t('cleared.title'), one.partner && country(one.partner), one.post].filter(Boolean).join(' · ')}</strong>
  {#if one.misused_identity}<Tag tone="warn">{second('clear.misused')}</Tag>{/if}
  {#if one.barred}<Tag tone="warn">{second('clear.barred')}</Tag>{/if}
  {#if one.unconfirmed}<Tag tone="warn">{second('clear.unconfirmed')}</Tag>{/if}
  <p class="hint"><bdi>{[t('cleared.until', { day: day(one.until) }), one.by, one.reason].filter(Boolean).join(' · ')}</bdi></p>
  {#if revoked.includes(one.id)}<Note tone="good" role="status">{t(one.partner ? 'cleared.asked' : 'revoked')}</Note>
  {:else if session.may('verdicts.decide')}
    <Act label={t('revoke')} help={t('cleared.help')} asksReason done={() => revoked.push(one.id)}
      send={({ header, reason, signal }) => answer(api.POST('/v1/adjudications/{adjudication}/clearance/withdraw', {
        params: { path: { adjudication: one.id }, header }, body: { reason }, signal,
      }))} />
  {/if}
{/snippet}

<Card title={t('met.title')}>
  <Shown of={story}>
    {#snippet children(found)}
      {const all = $derived(listHappenings(found))}
      {const shown = $derived(all.filter((one, i) => showsAll || i < newest || isCurrent(one)))}
      {#each found.tasks.slice(warrants.length ? 1 : 0) as { kind, urgent, text } (kind)}
        <Note tone={urgent ? 'danger' : 'warn'} role={urgent ? 'alert' : undefined}>{advice(text)}</Note>
      {/each}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <ol tabindex="0" aria-label={t('met.title')}>
        {#each shown as { at, look: [icon, tone], stop, clearance, title, note }, i (clearance?.id ?? i)}
          <li>
            <time datetime={at}>{moment(at)}</time>
            <span class="sign" data-tone={tone}><Icon of={icon} /></span>
            <div>
              {#if stop}{@render stopped(stop)}{:else if clearance}{@render cleared(clearance)}
              {:else}
                <strong>{title}</strong>
                <p class="hint"><bdi>{note}</bdi></p>
              {/if}
            </div>
          </li>
        {/each}
      </ol>
      {#if !found.stops.length}<p class="hint">{t('met.none')}</p>{/if}
      {#if shown.length < all.length}<button type="button" onclick={() => (showsAll = true)}>{t('met.older')}</button>
      {:else if found.more}<p class="hint">{t('met.cut')}</p>{/if}
      {#if found.partial}<p class="hint">{t('met.partial')}</p>{/if}
    {/snippet}
  </Shown>
</Card>

<style>
  ol { margin: var(--gap) 0 0; padding: 0; list-style: none; }
  @media screen { ol { max-height: 150vh; overflow-y: auto; } }
  li { display: grid; grid-template-columns: 6rem 2rem minmax(0, 1fr); column-gap: var(--gap); overflow-wrap: anywhere; }
  li:not(:last-child) { background: linear-gradient(var(--rule), var(--rule)) calc(7.5rem - 1px) 0 / 2px 100% no-repeat; }
  time { padding-top: .2rem; color: var(--soft); font-size: var(--text-small); line-height: 1.2; }
  .sign { display: grid; place-items: center; height: 2rem; border-radius: 50%; background: var(--tint); color: var(--tone); }
  div { padding: .1rem 0 var(--pad); }
  li p { margin: 0; }
</style>
