<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Fault from '../../office/parts/Fault.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { knowPeople, who } from '../../office/people.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import { to } from '../../shell/route.svelte'
  import Inventory from './Inventory.svelte'

  /** What was erased for good: notes without content. */
  type Page = Schemas['ErasureList']
  const list = new Reading<Page>(() => answer(api.GET('/v1/erasures', { params: { query: { limit: 500 } } })))
  const more = new Sending()
  onMount(() => {
    void knowPeople()
    void list.look()
  })
  async function further(from: Page) {
    const query = { limit: 500, cursor: from.next! }
    const got = await more.run(query, (_, signal) => answer(api.GET('/v1/erasures', { params: { query }, signal })))
    if (got) list.value = { ...got, items: [...from.items, ...got.items] }
  }
</script>

<p><a class="back" href={to('log')}>← {t('audit.back')}</a></p>
<h1>{t('erasures.title')}</h1>
<p>{t('erasures.help')}</p>
<Shown of={list}>
  {#snippet children(l)}
    <Table label={t('erasures.title')} heads={[t('audit.time'), t('erasures.record'), t('audit.who'), t('reason'), t('erasures.traces')]} rows={l.items} key={(e) => e.record} none={t('erasures.none')}>
      {#snippet row(e)}
        <th scope="row">{moment(e.erased_at)}</th>
        <td><span class="id">{e.record}</span></td>
        <td>{e.erased_by === 'node' ? t('erasures.due') : who(e.erased_by)}</td>
        <td><bdi>{e.reason}</bdi></td>
        <td>
          {#if e.traces_on.length}<p>{t('erasures.nodes', { n: e.traces_on.length })}</p>{/if}
          {#if e.posts || e.partners}
            <p>{t('erasures.unconfirmed', { names: [...(e.posts ?? []), ...(e.partners ?? [])].join(', ') })}</p>
          {/if}
          {#if e.hits}<p>{t('erasures.hits')} <span class="id">{e.hits.join(', ')}</span></p>{/if}
          {#if e.hits_abroad}<p>{t('erasures.abroad')} <span class="id">{e.hits_abroad.join(', ')}</span></p>{/if}
          {#if e.shared}<p>{t('erasures.shared')}</p>{/if}
          {#if !e.traces_on.length && !e.posts && !e.partners && !e.hits && !e.shared}{t('erasures.gone')}{/if}
        </td>
      {/snippet}
    </Table>
    {#if l.next}<button type="button" aria-disabled={more.busy} onclick={() => further(l)}>{t('more')}</button>{/if}
    <Fault of={more.problem} />
  {/snippet}
</Shown>
<Inventory />
