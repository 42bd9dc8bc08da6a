<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { country, date } from '../lib/words.svelte'
  import { isOwn } from '../office/owner'
  import Input from '../office/parts/Input.svelte'
  import { Reading } from '../office/read.svelte'
  import DataTable from '../office/table/DataTable.svelte'
  import { pageSize, type Query } from '../office/table/place.svelte'
  import { day, t } from '../office/words'
  import { to } from '../shell/route.svelte'
  import Cell from './alerts/Cell.svelte'
  import Summary from './alerts/Summary.svelte'
  import Export from './export/Export.svelte'
  import Notices from './export/Notices.svelte'
  import { listSelectedIds, loadEntries, place, readFilters } from './list'
  import { horizonDays } from './review/horizon'
  import { Thumbnails } from './thumbnails.svelte'

  type Row = Schemas['EntrySummary']

  /** A link from the counts names the filter with which the list opens. Coming back to it keeps the place. */
  let { only }: { only?: 'indistinct' | 'displaced' | 'review' | 'ending' | 'drafts' } = $props()
  untrack(() => {
    if (!only || history.state === only) return
    history.replaceState(only, '')
    if (only === 'drafts') place.reset({ status: 'draft' })
    else place.reset({ due: only, status: only === 'review' || only === 'ending' ? '' : 'active' })
  })

  const mayWrite = session.may('entries.write')
  const cluster = new Reading<Schemas['ClusterStatus']>(() => answer(api.GET('/v1/cluster')))
  if (session.may('cluster.read')) void cluster.look()
  const thumbnails = new Thumbnails()
  onDestroy(() => thumbnails.release())
  let isExporting = $state(false)
  let notices = $state<HTMLElement>()
  const noticeCount = $derived.by(() => {
    const { exports = [], alerts } = cluster.value ?? {}
    const doubts = [alerts?.own.with_document || alerts?.own.never, alerts?.displaced, alerts?.floor_over_budget]
    return exports.length + doubts.filter(Boolean).length
  })

  async function load(query: Query): Promise<Schemas['EntryList']> {
    const page = await loadEntries(query)
    if (query.limit === pageSize) void thumbnails.load(page.items)
    return page
  }

  const any = $derived(['', t('all')] as const)
  const statuses = ['draft', 'active', 'suspended', 'withdrawn', 'expired'] as const
  const categories = ['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const
  const dueChoices = $derived([
    any,
    ['review', t('entries.due.review', { n: horizonDays })],
    ['ending', t('entries.due.soon', { n: horizonDays })],
    ['later', t('entries.due.later')],
    ['indistinct', t('alerts.filter.indistinct')],
    ['displaced', t('alerts.filter.displaced')],
  ] as const)
  const columns = $derived([
    { head: t('entry.names'), sort: 'name' },
    { head: t('entries.birth') },
    { head: t('entries.case'), sort: 'case_reference' },
    { head: t('entry.action') },
    { head: t('entry.status') },
    { head: t('entries.review'), sort: 'review_by' },
    { head: t('entries.end'), sort: 'expires_at' },
    { head: t('alerts.column') },
  ])
  const nameEntry = (e: Row): string => e.names[0]?.full ?? t('entries.unnamed')
  const hasEnded = (e: Row): boolean => e.status === 'withdrawn' || e.status === 'expired'
  const nameSelectable = (e: Row): string | undefined => (isOwn(e.origin, cluster.value) && !hasEnded(e) ? nameEntry(e) : undefined)
</script>

{#snippet deadline(e: Row, at: string)}
  {@const isDue = !hasEnded(e) && e.status !== 'draft' && Date.parse(at) - session.nodeNow <= horizonDays * 86_400_000}
  <td class="short" class:warn={isDue}>{isDue ? '▲\u00a0' : ''}{day(at)}</td>
{/snippet}

<header class="top">
  <h1>{t('entries.title')}</h1>
  <div class="does">
    {#if noticeCount}
      <button type="button" class="quiet" onclick={() => notices?.focus()}>▲ {t('entries.notices', { n: noticeCount })}</button>
    {/if}
    {#if mayWrite}
      <a class="button" href={to('entries', 'due')}>{t('due.title')}</a>
      <a class="button" href={to('entries', 'import')}>{t('import.title')}</a>
    {/if}
    {#if session.may('entries.export')}
      <button type="button" aria-expanded={isExporting} onclick={() => (isExporting = !isExporting)}>{t('export.open')}</button>
    {/if}
    {#if mayWrite || (session.may('provisional.write') && !session.me?.stamp.connected)}
      <a class="button main" href={to('entries', 'new')}>{t('entries.new')}</a>
    {/if}
  </div>
</header>
{#if isExporting}
  {@const filters = place.selected.length ? { entries: listSelectedIds() } : readFilters()}
  <Export {filters} close={() => (isExporting = false)} done={() => cluster.look()} />
{/if}
<DataTable {place} {columns} {load} label={t('entries.title')} searchLabel={t('entries.words')} none={t('entries.none')}
  usualSort={place.words ? '' : '-updated_at'} nameSelectable={mayWrite ? nameSelectable : undefined}>
  {#snippet filters()}
    {#if place.typed.trim()}
      <Input label={t('reason')} at="/reason" bind:value={place.filters.reason} maxlength={500} hint={t('reason.hint')} />
    {/if}
    <Input label={t('entry.status')} at="/status" bind:value={place.filters.status}
      options={[any, ...statuses.map((s) => [s, t(`status.${s}`)] as const)]} />
    <Input label={t('entry.category')} at="/category" bind:value={place.filters.category}
      options={[any, ...categories.map((c) => [c, t(`category.${c}`)] as const)]} />
    <Input label={t('entries.due')} at="/due" bind:value={place.filters.due} options={dueChoices} />
  {/snippet}
  {#snippet actions()}
    <a class="button" href={to('entries', 'many/selected')}>{t('entries.share')}</a>
    <a class="button" href={to('entries', 'due/selected')}>{t('entries.assess')}</a>
    <button type="button" onclick={() => (isExporting = true)}>{t('entries.sheet')}</button>
  {/snippet}
  {#snippet links()}
    {#if mayWrite}<a class="back" href={to('entries', 'many')}>{t('many.title')}</a>{/if}
    <a class="back" href={to('entries', 'provisional')}>{t('provisional.title')}</a>
    <a class="back" href={to('entries', 'names')}>{t('families.title')}</a>
  {/snippet}
  {#snippet row(e)}
    {@const owner = e.origin && cluster.value && !isOwn(e.origin, cluster.value) && `${country(e.origin.country)}, ${e.origin.authority}`}
    {@const filing = [owner, e.case_reference].filter(Boolean).join(' · ')}
    <th scope="row">
      <div class="person">
        {#if session.may('photos.read')}
          {@const url = thumbnails.urls[e.id]}
          {#if url}<img class="thumbnail" src={url} alt="" />{:else}<span class="thumbnail"></span>{/if}
        {/if}
        <div>
          <a href={to('entries', e.id)}><bdi>{nameEntry(e)}</bdi></a>
          {#if e.names[1]}<span class="note"><bdi>{e.names[1].full}</bdi>{e.names.length > 2 ? ` +${e.names.length - 2}` : ''}</span>{/if}
        </div>
      </div>
    </th>
    <td class="short">{e.births?.[0] ? date(e.births[0].date) : '–'}</td>
    <td class="cut" title={filing}><bdi>{filing}</bdi></td>
    <td class="cut" title="{t(`action.${e.action}`)} · {t(`category.${e.category}`)}">{t(`action.${e.action}`)}</td>
    <td class="short">
      <span class="tag {e.status}">{t(`status.${e.status}`)}</span>
      {#if e.specimen}<span class="note">{t('card.specimen')}</span>{/if}
    </td>
    {@render deadline(e, e.review_by)}
    {@render deadline(e, e.expires_at)}
    <Cell entry={e} />
  {/snippet}
</DataTable>
<div tabindex="-1" bind:this={notices}>
  <Notices notices={cluster.value?.exports} />
  <Summary counts={cluster.value?.alerts} />
</div>
