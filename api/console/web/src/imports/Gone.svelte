<!-- Those whom the new edition has dropped or closed, and their withdrawal in one step. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, Ask, Card, date, day, Input, Note, Reading, Row, type Schemas, Sending, t, to, word } from '../office/kit'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import OtherWarrants from '../person/OtherWarrants.svelte'
  import type { Run } from './run.svelte'

  let { run }: { run: Run } = $props()
  const sending = new Sending()
  /** The entries about whose withdrawal the question is open. */
  let asked = $state.raw<Schemas['GoneEntry'][]>([])
  let confirmed = $state('')
  const notes = $derived(run.lastWithdrawal?.rejected ? [t('leaving.refused', { n: run.lastWithdrawal.rejected })] : [])
  const gone = $derived(run.departures?.gone ?? [])
  const plan = $derived(run.departures?.withdrawal)
  const offered = $derived(gone.filter((entry) => ['absent', 'closed'].includes(findState(entry))))
  /** Only a person who is gone without a row can be missing from a file that was cut short. */
  const isDoubtful = (entries: Schemas['GoneEntry'][]) => plan?.needs_confirmation && entries.some(({ stated }) => !stated)
  const stops = new Reading(() => answer(api.GET('/v1/stops')))
  const findStops = ({ entry_id }: Schemas['GoneEntry']) => stops.value?.items.filter((stop) => stop.entry_id === entry_id) ?? []

  onMount(() => {
    if (run.phase === 'written' && run.stated.length) void openQuestion(run.stated)
    else if (gone.length) void stops.look()
  })

  /** Somebody may have been stopped while the plan was being read. */
  async function openQuestion(entries: Schemas['GoneEntry'][]) {
    await stops.look()
    asked = entries
  }

  function findState({ entry_id, reason }: Schemas['GoneEntry']): string {
    return run.goneWithdrawn[entry_id] ? 'withdrawn' : (reason ?? 'absent')
  }

  function describe(entry: Schemas['GoneEntry']): string {
    const isMerged = entry.merged && entry.reason === 'unsure'
    const state = entry.returned ? t('leaving.returned') : isMerged ? t('leaving.merged') : word('gone', findState(entry))
    return entry.birth ? `${date(entry.birth)} · ${state}` : state
  }

  async function withdrawAll(reason: string): Promise<boolean> {
    const isConfirmed = !isDoubtful(asked) || [plan?.count, asked.length].includes(Number(confirmed))
    if (!(await run.withdraw(sending, asked, reason, isConfirmed ? asked.length : 0))) return false
    await run.rememberSettings()
    return true
  }
</script>

{#snippet consequences(entry: Schemas['GoneEntry'])}
  {#if findState(entry) !== 'unsure'}<p class="note">{t(`leaving.${entry.kind ?? 'unstated'}`)}</p>{/if}
  <OtherWarrants of={entry.other_warrants} />
  {#each findStops(entry) as stop (stop.id)}
    {const place = $derived([stop.partner, stop.post].filter(Boolean).join(' ') || '–')}
    <Note>{t(stop.held ? 'leaving.held' : stop.measure ? 'leaving.handed_over' : 'leaving.waiting', { place, day: day(stop.at) })}</Note>
  {/each}
{/snippet}

{#snippet caution(entries: Schemas['GoneEntry'][])}
  {#if plan && isDoubtful(entries)}<Note>{t('leaving.many', { n: plan.count, size: plan.list_size })}</Note>{/if}
{/snippet}

{#if gone.length}
  <Card title={t('run.gone', { n: gone.length })}>
    {#snippet aside()}
      <!-- The new edition is written first, so that a corrected person is never off the list. -->
      {#if offered.length && (run.phase === 'written' || !run.good && !run.stated.length)}
        <button type="button" class="main" onclick={() => openQuestion(offered)}>{t('gone.withdraw', { n: offered.length })}</button>
      {:else if offered.length}
        <p class="hint">{t(run.stated.length ? 'run.gone.stated' : 'run.gone.help')}</p>
      {/if}
    {/snippet}
    {@render caution(offered)}
    {#each notes as note (note)}<Note role="alert">{note}</Note>{/each}
    <ul class="rows scroll">
      {#each gone as entry (entry.entry_id)}
        <Row title={entry.name ?? entry.source.id} note={describe(entry)} href={to('entries', entry.entry_id)}>
          <div>{@render consequences(entry)}</div>
        </Row>
      {/each}
    </ul>
  </Card>
  {#if asked.length}
    <Ask title={t('gone.withdraw', { n: asked.length })} go={t('entry.withdraw')} {sending} submit={withdrawAll}
      close={() => (asked = [])} reason={t('entry.withdraw.reason')} hint={t('reason.hint')}>
      <p>{t('leaving.undo')}</p>
      <PostsToCall ahead />
      {@render caution(asked)}
      {#if isDoubtful(asked)}
        <Input label={t('leaving.confirm')} at="/confirm_gone" bind:value={confirmed} inputmode="numeric" maxlength={6} />
      {/if}
      {#if stops.problem}<Note role="alert">{t('leaving.unknown')}</Note>{/if}
      {#each asked.filter((entry) => findStops(entry).length) as entry (entry.entry_id)}
        <h3><bdi>{entry.name ?? entry.source.id}</bdi></h3>
        {@render consequences(entry)}
      {/each}
    </Ask>
  {/if}
{/if}
