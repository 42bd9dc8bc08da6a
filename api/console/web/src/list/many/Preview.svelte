<script lang="ts">
  import { describeCost } from '../../office/cost'
  import { country, day, Fault, groupRepeats, Note, Progress, ruled, type Schemas, t, Table, to, word } from '../../office/kit'
  import type { Act, SetChange } from './change.svelte'

  let { act, change, stop }: { act: Act; change: SetChange; stop: () => void } = $props()
  const listResults = (outcome: string): Schemas['SetChangeResult'][] => change.results.filter((r) => r.outcome === outcome)
  // Rejected entries come first, since they need attention.
  const rows = $derived([...listResults('rejected'), ...listResults('changed')].filter(({ name }) => name))
  const heads = $derived([t('entry.title'), t('plan.before'), t('plan.after')])
  const describe = (f: Schemas['SetFields'], other: Schemas['SetFields']): string =>
    f.status && (f.status !== other.status || act === 'end' || act === 'relist') ? t(`status.${f.status}`)
    : `${f.releasable_to.map(country).join(', ') || t('many.nobody')}; ${day(f.review_by)}`
  const explain = (r: Schemas['SetChangeResult']): string => (r.errors?.[0] ? ruled(r.errors[0]) : word('fault', r.code ?? '', r.code))
  const isUndoable = $derived((change.phase === 'stopped' || change.phase === 'written') && (act === 'share' || act === 'end'))
  const { stops = [], hidden_stops, incomplete } = $derived(change.cost)
  const progress = $derived({ done: change.done, total: change.results.length })
</script>

<section class="panel" aria-label={t('many.preview')} {@attach (panel) => panel.scrollIntoView({ block: 'nearest' })}>
  {#if change.phase === 'previewing' || change.phase === 'writing'}
    <Progress text={t('many.progress', progress)} {...progress} {stop} />
    {#if change.sending.state === 'waiting'}<Note role="alert">{t('send.waiting')}</Note>{/if}
  {:else if change.undone}
    <p role="status">{t('many.undone', { undone: change.undone.undone, kept: change.undone.kept })}</p>
  {:else}
    <p role="status" {@attach (line) => line.scrollIntoView({ block: 'center' })}>
      <strong>{t(change.phase === 'written' ? 'many.done' : 'many.counts', change.counts)}</strong>
    </p>
    {#each groupRepeats(listResults('rejected'), explain) as [text, same] (text)}
      <Note>
        <strong>{same.length} ×</strong> {text}
        {#if same[0]?.errors?.[0]?.code === 'after_end'}<a href={to('entries', 'due')}>{t('due.title')}</a>{/if}
      </Note>
    {/each}
    {#if change.phase === 'stopped'}<Note>{t('many.progress', progress)}. {t('run.partly')}</Note>
    {:else if change.phase === 'previewed'}
      {#each describeCost({ ...change.cost, stops: [] }) as line, i (i)}<p><bdi>{line}</bdi></p>{/each}
      {#if act !== 'share' && !stops.length && !hidden_stops && !incomplete}<p>{t('stops.nobody')}</p>{/if}
    {/if}
    {#each describeCost({ stops }) as line, i (i)}<Note tone="danger"><bdi>{line}</bdi></Note>{/each}
    <div class="does">
      {#if change.phase !== 'written' && change.counts.changed}
        <button type="button" class="main" disabled={change.sending.busy} onclick={() => change.write()}>
          {change.phase === 'stopped' ? t('run.resume') : t(`many.write.${act}`, { n: change.counts.changed })}
        </button>
      {/if}
      {#if isUndoable}
        <a class="button" href={to('entries', `batch/${change.batch}`)}>{t('many.show')}</a>
        <button type="button" disabled={change.sending.busy} onclick={() => change.undo()}>{t('many.undo')}</button>
      {/if}
    </div>
    <Fault of={change.sending.problem} />
    {#if rows.length < change.counts.changed + change.counts.rejected}<p>{t('many.first', { n: rows.length })}</p>{/if}
    <Table label={t('many.first', { n: rows.length })} {heads} {rows} key={(r) => r.entry_id} none="">
      {#snippet row(r)}
        <th scope="row">
          <a href={to('entries', (change.phase === 'written' && r.successor) || r.entry_id)}><bdi>{r.name}</bdi></a>
          <span class="note"><bdi>{r.case_reference}</bdi></span>
        </th>
        <td>{describe(r.before, r.after)}</td>
        <td class={{ wrong: r.outcome === 'rejected' }}>{r.outcome === 'rejected' ? t('many.rejected') : describe(r.after, r.before)}</td>
      {/snippet}
    </Table>
  {/if}
</section>
