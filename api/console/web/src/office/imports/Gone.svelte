<!-- Those whom the new edition has dropped or closed, and their withdrawal in one step. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../../api'
  import { to } from '../../route.svelte'
  import { date, word } from '../../words.svelte'
  import Ask from '../parts/Ask.svelte'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import type { Run } from './run.svelte'

  let { run }: { run: Run } = $props()
  const sending = new Sending()
  let isAsking = $state(false)
  const gone = $derived(run.job.reading.gone ?? [])
  // A new person whom the node refuses may be one of the absent, under other details.
  const hasRefusedPerson = $derived(run.job.reading.lines.some(({ id, line }) => !id && run.results[line]?.outcome === 'rejected'))
  const offered = $derived(gone.filter((entry) => ['absent', 'closed'].includes(findState(entry))))

  function findState({ entry_id, reason }: Schemas['GoneEntry']): string {
    if (run.goneWithdrawn[entry_id]) return 'withdrawn'
    return reason === 'absent' && hasRefusedPerson ? 'unsure' : (reason ?? 'absent')
  }

  async function withdrawAll(reason: string): Promise<boolean> {
    for (const { entry_id } of offered) {
      const written = await sending.run([entry_id, reason], (key, signal) => answer(api.POST('/v1/entries/{entry}/withdraw', {
        params: { path: { entry: entry_id }, header: { 'Idempotency-Key': key } }, body: { reason }, signal,
      })))
      if (!written) return false
      run.goneWithdrawn[entry_id] = true
    }
    return true
  }
</script>

{#if gone.length}
  <h3>{t('run.gone', { n: gone.length })}</h3>
  <ul>
    {#each gone as entry (entry.entry_id)}
      <li>
        <a href={to('entries', entry.entry_id)}><bdi>{entry.name ?? entry.source.id}</bdi></a>
        {entry.birth && date(entry.birth)} · {word('gone', findState(entry))}
      </li>
    {/each}
  </ul>
  <!-- The new edition is written first, so that a corrected person is never off the list. -->
  {#if offered.length && (run.phase === 'written' || !run.good)}
    <button type="button" onclick={() => (isAsking = true)}>{t('gone.withdraw', { n: offered.length })}</button>
  {:else if offered.length}<p>{t('run.gone.help')}</p>{/if}
  {#if isAsking}
    <Ask title={t('gone.withdraw', { n: offered.length })} go={t('entry.withdraw')} {sending} submit={withdrawAll}
      close={() => (isAsking = false)} reason={t('entry.withdraw.reason')} hint={t('reason.hint')}>
      <p>{t('gone.final')}</p>
    </Ask>
  {/if}
{/if}
