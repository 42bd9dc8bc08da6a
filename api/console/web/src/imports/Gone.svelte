<!-- Those whom the new edition has dropped or closed, and the decision on them. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, Ask, Card, date, day, Input, Note, Reading, Row, type Schemas, Sending, t, to, word } from '../office/kit'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import OtherWarrants from '../person/OtherWarrants.svelte'
  import type { Departures } from './departures.svelte'

  type Props = {
    departures: Departures
    /** Nobody is withdrawn before the edition is written, so that a corrected person is never off the list. */
    isWritten: boolean
    /** How many more are gone than the node can name. */
    more?: number
    nameRows?: (lines: number[]) => string
    changed: () => unknown
  }
  let { departures, isWritten, more = 0, nameRows, changed }: Props = $props()
  const sending = new Sending()
  /** The entries about whose withdrawal the question is open. */
  let asked = $state.raw<Schemas['GoneEntry'][]>([])
  let asksToKeep = $state(false)
  let confirmed = $state('')
  const { all: gone, open } = $derived(departures)
  const plan = $derived(departures.origin.withdrawal)
  const offered = $derived(open.filter(({ reason }) => reason !== 'unsure'))
  const stated = $derived(open.filter((entry) => entry.stated))
  /** Only a person who is gone without a row can be missing from a file that was cut short. */
  const isDoubtful = (entries: Schemas['GoneEntry'][]) =>
    plan?.needs_confirmation && entries.length > 1 && entries.some((entry) => !entry.stated)
  const stops = new Reading(() => answer(api.GET('/v1/stops')))
  const findStops = ({ entry_id }: Schemas['GoneEntry']) => stops.value?.items.filter((stop) => stop.entry_id === entry_id) ?? []

  onMount(() => {
    if (isWritten && stated.length) void openQuestion(stated)
    else if (gone.length) void stops.look()
  })

  /** Somebody may have been stopped while the plan was being read. */
  async function openQuestion(entries: Schemas['GoneEntry'][]) {
    await stops.look()
    asked = entries
  }

  function findState({ entry_id, reason }: Schemas['GoneEntry']): string {
    return departures.decided[entry_id] ?? reason ?? 'absent'
  }

  function describe(entry: Schemas['GoneEntry']): string {
    const doubt = findState(entry) === 'unsure' && describeDoubt(entry)
    return [entry.birth && date(entry.birth), doubt || word('gone', findState(entry))].filter(Boolean).join(' · ')
  }

  function describeDoubt({ returned, merged, lines }: Schemas['GoneEntry']): string {
    if (returned || merged) return t(returned ? 'leaving.returned' : 'leaving.merged')
    return lines && nameRows ? t('leaving.rows', { rows: nameRows(lines) }) : ''
  }

  async function keepAll(): Promise<boolean> {
    if (!(await departures.keep(sending))) return false
    changed()
    return true
  }

  async function withdrawAll(reason: string): Promise<boolean> {
    const isConfirmed = !isDoubtful(asked) || [plan?.count, asked.length].includes(Number(confirmed))
    if (!(await departures.withdraw(sending, asked, reason, isConfirmed ? asked.length : 0))) return false
    await changed()
    return true
  }
</script>

{#snippet consequences(entry: Schemas['GoneEntry'])}
  {#if !['unsure', 'kept'].includes(findState(entry))}<p class="note">{t(`leaving.${entry.kind ?? 'unstated'}`)}</p>{/if}
  <OtherWarrants of={entry.other_warrants} />
  {#each findStops(entry) as stop (stop.id)}
    {const place = $derived([stop.partner, stop.post].filter(Boolean).join(' ') || '–')}
    <Note>{t(stop.held ? 'leaving.held' : stop.measure ? 'leaving.handed_over' : 'leaving.waiting', { place, day: day(stop.at) })}</Note>
  {/each}
{/snippet}

{#snippet caution(entries: Schemas['GoneEntry'][])}
  {#if plan && isDoubtful(entries)}<Note>{t('leaving.many', { n: plan.count, size: plan.list_size })}</Note>{/if}
{/snippet}

{#if gone.length + more}
  <Card title={t('run.gone', { n: gone.length + more })}>
    {#snippet aside()}
      {#if isWritten && open.length + more}
        <div class="does">
          {#if offered.length}
            <button type="button" class={{ main: !isDoubtful(offered) }} onclick={() => openQuestion(offered)}>
              {t('many.write.end', { n: offered.length })}
            </button>
          {/if}
          <button type="button" onclick={() => (asksToKeep = true)}>{t('gone.keep', { n: open.length + more })}</button>
        </div>
      {:else if offered.length}
        <p class="hint">{t(stated.length ? 'run.gone.stated' : 'run.gone.help')}</p>
      {/if}
    {/snippet}
    {@render caution(offered)}
    {#if departures.refused}<Note role="alert">{t('leaving.refused', { n: departures.refused })}</Note>{/if}
    {#if more}<p class="hint">{t('left.more', { n: more })}</p>{/if}
    <ul class="rows scroll">
      {#each gone as entry (entry.entry_id)}
        <Row title={entry.name ?? entry.source.id} note={describe(entry)} href={to('entries', entry.entry_id)}>
          <div>{@render consequences(entry)}</div>
          {#if isWritten && !departures.decided[entry.entry_id] && (open.length > 1 || !offered.length)}
            <button type="button" class="quiet" onclick={() => openQuestion([entry])}>{t('gone.this')}</button>
          {/if}
        </Row>
      {/each}
    </ul>
  </Card>
  {#if asksToKeep}
    {const keep = $derived(t('gone.keep', { n: open.length + more }))}
    <Ask title={keep} go={keep} {sending} submit={keepAll} close={() => (asksToKeep = false)}><p>{t('gone.keep.help')}</p></Ask>
  {:else if asked.length}
    <Ask title={t('many.write.end', { n: asked.length })} go={t('entry.withdraw')} {sending} submit={withdrawAll}
      close={() => (asked = [])} reason={t('entry.withdraw.reason')} hint={t('reason.hint')}>
      {#if asked.length === 1}<p><strong><bdi>{asked[0]!.name}</bdi></strong></p>{/if}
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
