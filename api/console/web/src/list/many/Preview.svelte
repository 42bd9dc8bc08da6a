<script lang="ts">
  import { Cost, country, day, Fault, groupRepeats, Note, ruled, type Schemas, t, Table, to, word } from '../../office/kit'
  import type { SetChange } from './change.svelte'

  let { change }: { change: SetChange } = $props()
  const listResults = (outcome: string): Schemas['SetChangeResult'][] => change.results.filter((r) => r.outcome === outcome)
  // Rejected entries come first, since they need attention.
  const rows = $derived([...listResults('rejected'), ...listResults('changed')].filter(({ name }) => name))
  const heads = $derived([t('entry.title'), t('many.before'), t('many.after')])
  const describe = (f: Schemas['SetFields']): string =>
    `${f.releasable_to.map(country).join(', ') || t('many.nobody')}; ${day(f.review_by)}`
  const explain = (r: Schemas['SetChangeResult']): string => (r.errors?.[0] ? ruled(r.errors[0]) : word('fault', r.code ?? '', r.code))
  const started = $derived(change.phase === 'writing' || change.phase === 'written')
</script>

<section class="panel" aria-label={t('many.preview')}>
  {#if change.undone}
    <p role="status">{t('many.undone', { undone: change.undone.undone, kept: change.undone.kept })}</p>
  {:else if change.phase !== 'previewing'}
    <p role="status">{t(change.phase === 'written' ? 'many.done' : 'many.counts', change.counts)}</p>
    {#each groupRepeats(listResults('rejected'), explain) as [text, same] (text)}
      <Note>
        <strong>{same.length} ×</strong> {text}
        {#if same[0]?.errors?.[0]?.code === 'after_end'}<a href={to('entries', 'due')}>{t('due.title')}</a>{/if}
      </Note>
    {/each}
    {#if change.phase === 'previewed'}<Cost change={{ change_entries: change.request }} />{/if}
    {#if started}<p>{t('many.batch')} <code>{change.batch}</code></p>{/if}
    <div class="does">
      {#if change.phase !== 'written' && change.counts.changed}
        <button type="button" class="main" disabled={change.sending.busy} onclick={() => change.send(false)}>
          {t('many.write', { n: change.counts.changed })}
        </button>
      {/if}
      {#if started}<button type="button" disabled={change.sending.busy} onclick={() => change.undo()}>{t('many.undo')}</button>{/if}
    </div>
    <Fault of={change.sending.problem} />
    {#if rows.length < change.counts.changed + change.counts.rejected}<p>{t('many.first', { n: rows.length })}</p>{/if}
    <Table label={t('many.first', { n: rows.length })} {heads} {rows} key={(r) => r.entry_id} none="">
      {#snippet row(r)}
        <th scope="row"><a href={to('entries', r.entry_id)}><bdi>{r.name}</bdi></a></th>
        <td>{describe(r.before)}</td>
        <td class={{ wrong: r.outcome === 'rejected' }}>{r.outcome === 'rejected' ? t('many.rejected') : describe(r.after)}</td>
      {/snippet}
    </Table>
  {:else}
    <Fault of={change.sending.problem} />
  {/if}
</section>
