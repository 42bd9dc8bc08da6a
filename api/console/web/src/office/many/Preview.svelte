<script lang="ts">
  import type { Schemas } from '../../api'
  import { to } from '../../route.svelte'
  import { country, word } from '../../words.svelte'
  import { ruled } from '../faults'
  import Fault from '../parts/Fault.svelte'
  import Table from '../parts/Table.svelte'
  import { day } from '../words'
  import type { SetChange } from './change.svelte'
  import { t } from './words'

  let { change }: { change: SetChange } = $props()
  const maxRows = 100
  // Rejected entries come first, since they need attention.
  const rows = $derived(['rejected', 'changed'].flatMap((outcome) => change.results.filter((r) => r.outcome === outcome)).slice(0, maxRows))
  const heads = $derived([t('many.entry'), t('many.before'), t('many.after')])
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
    <Table label={t('many.first', { n: rows.length })} {heads} {rows} key={(r) => r.entry_id} none="">
      {#snippet row(r)}
        <th scope="row"><a href={to('entries', r.entry_id)}>…{r.entry_id.slice(-12)}</a></th>
        <td>{describe(r.before)}</td>
        <td class:wrong={r.outcome === 'rejected'}>{r.outcome === 'rejected' ? explain(r) : describe(r.after)}</td>
      {/snippet}
    </Table>
    {#if started}<p>{t('many.batch')} <code>{change.batch}</code></p>{/if}
    <div class="does">
      {#if change.phase !== 'written' && change.counts.changed}
        <button type="button" class="main" disabled={change.sending.busy} onclick={() => change.send(false)}>
          {t('many.write', { n: change.counts.changed })}
        </button>
      {/if}
      {#if started}<button type="button" disabled={change.sending.busy} onclick={() => change.undo()}>{t('many.undo')}</button>{/if}
    </div>
  {/if}
  <Fault of={change.sending.problem} />
</section>
