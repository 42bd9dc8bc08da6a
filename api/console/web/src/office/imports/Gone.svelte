<!-- Those whom the new edition has dropped or closed, and their withdrawal in one step. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../api'
  import { to } from '../../route.svelte'
  import { date, word } from '../../words.svelte'
  import Ask from '../parts/Ask.svelte'
  import { Reading } from '../read.svelte'
  import { Sending } from '../send.svelte'
  import { day, t } from '../words'
  import type { Run } from './run.svelte'
  import { t as leaving } from './words'

  let { run }: { run: Run } = $props()
  const sending = new Sending()
  let isAsking = $state(false)
  const gone = $derived(run.job.reading.gone ?? [])
  // A new person whom the node refuses may be one of the absent, under other details.
  const hasRefusedPerson = $derived(run.job.reading.lines.some(({ id, line }) => !id && run.results[line]?.outcome === 'rejected'))
  const offered = $derived(gone.filter((entry) => ['absent', 'closed'].includes(findState(entry))))
  const stops = new Reading(() => answer(api.GET('/v1/stops')))
  const findStops = ({ entry_id }: Schemas['GoneEntry']) => stops.value?.items.filter((stop) => stop.entry_id === entry_id) ?? []

  onMount(() => {
    if (gone.length) void stops.look()
  })

  /** Somebody may have been stopped while the plan was being read. */
  async function openQuestion() {
    await stops.look()
    isAsking = true
  }

  function findState({ entry_id, reason }: Schemas['GoneEntry']): string {
    if (run.goneWithdrawn[entry_id]) return 'withdrawn'
    return reason === 'absent' && hasRefusedPerson ? 'unsure' : (reason ?? 'absent')
  }

  async function withdrawAll(reason: string): Promise<boolean> {
    // Executed alerts go last, because they are refused during an upgrade and must not keep the others listed.
    const ordered = [...offered].sort((a, b) => Number(a.kind === 'executed') - Number(b.kind === 'executed'))
    for (const { entry_id, kind } of ordered) {
      const written = await sending.run([entry_id, reason], (key, signal) => answer(api.POST('/v1/entries/{entry}/withdraw', {
        params: { path: { entry: entry_id }, header: { 'Idempotency-Key': key } }, body: { reason, kind }, signal,
      })))
      if (!written) return false
      run.goneWithdrawn[entry_id] = true
    }
    return true
  }
</script>

{#snippet consequences(entry: Schemas['GoneEntry'])}
  {#if findState(entry) !== 'unsure'}<p class="note">{leaving(`leaving.${entry.kind ?? 'unstated'}`)}</p>{/if}
  {#each findStops(entry) as stop (stop.id)}
    {@const place = [stop.partner, stop.post].filter(Boolean).join(' ') || '–'}
    <p class="problem">
      <span aria-hidden="true">▲</span> {leaving(stop.held ? 'leaving.held' : 'leaving.waiting', { place, day: day(stop.at) })}
    </p>
  {/each}
{/snippet}

{#if gone.length}
  <h3>{t('run.gone', { n: gone.length })}</h3>
  <ul>
    {#each gone as entry (entry.entry_id)}
      <li>
        <a href={to('entries', entry.entry_id)}><bdi>{entry.name ?? entry.source.id}</bdi></a>
        {entry.birth && date(entry.birth)} ·
        {entry.merged && entry.reason === 'unsure' ? leaving('leaving.merged') : word('gone', findState(entry))}
        {@render consequences(entry)}
      </li>
    {/each}
  </ul>
  <!-- The new edition is written first, so that a corrected person is never off the list. -->
  {#if offered.length && (run.phase === 'written' || !run.good)}
    <button type="button" onclick={openQuestion}>{t('gone.withdraw', { n: offered.length })}</button>
  {:else if offered.length}<p>{t('run.gone.help')}</p>{/if}
  {#if isAsking}
    <Ask title={t('gone.withdraw', { n: offered.length })} go={t('entry.withdraw')} {sending} submit={withdrawAll}
      close={() => (isAsking = false)} reason={t('entry.withdraw.reason')} hint={t('reason.hint')}>
      <p>{t('gone.final')}</p>
      {#if stops.problem}<p class="problem" role="alert">{leaving('leaving.unknown')}</p>{/if}
      {#each offered.filter((entry) => findStops(entry).length) as entry (entry.entry_id)}
        <div>
          <strong><bdi>{entry.name ?? entry.source.id}</bdi></strong>
          {@render consequences(entry)}
        </div>
      {/each}
    </Ask>
  {/if}
{/if}
