<!-- What was erased for good: notes without content. -->
<script lang="ts">
  import { answer, api, moment, t, Table, wordReason } from '../../office/kit'
  import Paged from './Paged.svelte'

  const heads = $derived([t('audit.time'), t('audit.who'), t('reason'), t('erasures.traces')])
</script>

<p class="hint">{t('erasures.help')}</p>
<Paged read={(cursor) => answer(api.GET('/v1/erasures', { params: { query: { limit: 500, cursor } } }))}>
  {#snippet children({ items })}
    <Table label={t('erasures.title')} {heads} rows={items} key={(e) => e.record} none={t('erasures.none')}>
      {#snippet row(e)}
        {const waiting = $derived([...(e.posts ?? []), ...(e.partners ?? [])])}
        <th scope="row">{moment(e.erased_at)} <span class="note id">{e.record}</span></th>
        <td>{e.erased_by === 'node' ? t('erasures.due') : (e.erased_by_name ?? e.erased_by)}</td>
        <td><bdi>{wordReason(e.reason)}</bdi></td>
        <td>
          {#if e.traces_on.length}<p>{t('erasures.nodes', { n: e.traces_on.length })}</p>{/if}
          {#if waiting.length}<p>{t('erasures.unconfirmed', { names: waiting.join(', ') })}</p>{/if}
          {#if e.hits}<p>{t('erasures.hits')} <span class="id">{e.hits.join(', ')}</span></p>{/if}
          {#if e.hits_abroad}<p>{t('erasures.abroad')} <span class="id">{e.hits_abroad.join(', ')}</span></p>{/if}
          {#if e.shared}<p>{t('erasures.shared')}</p>{/if}
          {#if !e.traces_on.length && !waiting.length && !e.hits && !e.hits_abroad && !e.shared}{t('erasures.gone')}{/if}
        </td>
      {/snippet}
    </Table>
  {/snippet}
</Paged>
