<script lang="ts" module>
  import type { Schemas } from '../../api'

  type Where = 'name' | 'words' | 'document' | 'case' | 'authority'
  const nothing = { where: 'name' as Where, words: '', status: '', category: '', due: '', reason: '' }
  // Kept while the reader looks at an entry and comes back; wiped with all else.
  const sought = $state({ ...nothing })
  export const wipeSearch = () => Object.assign(sought, nothing)
</script>

<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { answer, api } from '../../api'
  import { session } from '../../session.svelte'
  import { country, date } from '../../words.svelte'
  import Cell from '../alerts/Cell.svelte'
  import Summary from '../alerts/Summary.svelte'
  import { t as alertWords } from '../alerts/words'
  import Export from '../export/Export.svelte'
  import Notices from '../export/Notices.svelte'
  import { t as exportWords } from '../export/words'
  import { t as lifecycle } from '../lifecycle/words'
  import Fault from '../parts/Fault.svelte'
  import Form from '../parts/Form.svelte'
  import Input from '../parts/Input.svelte'
  import Shown from '../parts/Shown.svelte'
  import Table from '../parts/Table.svelte'
  import { to } from '../../route.svelte'
  import { Reading } from '../read.svelte'
  import { Sending } from '../send.svelte'
  import { day, t } from '../words'
  import { Thumbnails } from './thumbnails.svelte'

  /** A link from the counts names the filter with which the list opens. */
  let { only }: { only?: 'indistinct' | 'displaced' | 'review' | 'ending' | 'drafts' } = $props()
  untrack(() => {
    if (only === 'review' || only === 'ending') Object.assign(sought, nothing, { due: only === 'ending' ? '15' : only })
    else if (only === 'drafts') Object.assign(sought, nothing, { status: 'draft' })
    else if (only) Object.assign(sought, nothing, { status: 'active', due: only })
  })

  type List = Schemas['EntryList']
  const sending = new Sending()
  const more = new Sending()
  const page = 50
  let found = $state.raw<List | null>(null)

  const filters = () => ({
    ...(sought.status && { status: sought.status as Schemas['EntryStatus'] }),
    ...(sought.category && { category: sought.category as Schemas['Category'] }),
  })
  /** Those that their owner has to look at. */
  function due() {
    if (sought.due === 'indistinct') return { indistinct: true }
    if (sought.due === 'displaced') return { displaced: true }
    return sought.due === 'review' ? { review_within: 1 } : sought.due ? { ending_within: Number(sought.due) } : {}
  }
  const list = new Reading<List>((consistency) => answer(api.GET('/v1/entries', { params: { query: { ...filters(), ...due(), consistency, limit: page } } })))

  /** The words as the node's search by text takes them: in one field, as they stand. */
  function asked(): Pick<Schemas['EntrySearch'], 'q' | 'text'> {
    const words = sought.words.trim()
    if (sought.where === 'name') return { q: words }
    return { text: sought.where === 'words' ? words : `${sought.where}:"${words.replaceAll('"', ' ')}"` }
  }
  async function search() {
    sending.cancel() // its answer would stand below other words
    if (!sought.words.trim()) {
      found = null
      sending.problem = null
      return list.look()
    }
    const body = { ...asked(), ...filters(), purpose: 'investigation' as const, reason: sought.reason.trim(), limit: page }
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/entries/search', { body, signal })))
    if (got) found = got
  }
  async function further(from: List) {
    const query = { ...filters(), ...due(), limit: page, cursor: from.next! }
    const got = await more.run(query, (_, signal) => answer(api.GET('/v1/entries', { params: { query }, signal })))
    if (got && list.value === from) list.value = { ...got, items: [...from.items, ...got.items] } // else another list is shown by now
  }
  void search()

  let exporting = $state(false)
  const cluster = new Reading<Schemas['ClusterStatus']>(() => answer(api.GET('/v1/cluster')))
  if (session.may('cluster.read')) void cluster.look()

  const thumbnails = new Thumbnails()
  $effect(() => void thumbnails.load((found ?? list.value)?.items ?? []))
  onDestroy(() => thumbnails.release())

  const statuses = ['draft', 'active', 'suspended', 'withdrawn', 'expired'] as const
  const categories = ['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const
  const columns = ['entry.names', 'entry.births', 'entry.action', 'entries.sought', 'entry.status', 'entry.review'] as const
  const heads = $derived([...columns.map((key) => t(key)), alertWords('alerts.column')])
  const toComplete = $derived((['indistinct', 'displaced'] as const).map((key) => [key, alertWords(`alerts.filter.${key}`)] as const))
  const soon = 120 * 86_400_000
  const near = (e: Schemas['EntrySummary']) => e.status === 'active' && Date.parse(e.review_by) - session.now < soon
</script>

{#snippet listed(l: List)}
  <Table label={t('entries.title')} {heads} rows={l.items} key={(e) => e.id} none={t('entries.none')}>
    {#snippet row(e)}
      <th scope="row">
        <div class="person">
          {#if session.may('photos.read')}
            {@const url = thumbnails.urls[e.id]}
            {#if url}<img class="thumbnail" src={url} alt="" />{:else}<span class="thumbnail"></span>{/if}
          {/if}
          <div>
            <a href={to('entries', e.id)}><bdi>{e.names[0]?.full ?? t('entries.unnamed')}</bdi></a>
            {#if e.names[1]}<span class="note"><bdi>{e.names[1].full}</bdi>{e.names.length > 2 ? ` +${e.names.length - 2}` : ''}</span>{/if}
          </div>
        </div>
      </th>
      <td>{e.births?.[0] ? date(e.births[0].date) : '–'}</td>
      <td>{t(`action.${e.action}`)}</td>
      <td>{t(`category.${e.category}`)}<span class="note">{e.origin ? `${country(e.origin.country)}, ${e.origin.authority}` : ''}</span></td>
      <td><span class="tag {e.status}">{t(`status.${e.status}`)}</span>{#if e.specimen}{' '}<span class="note">{t('card.specimen')}</span>{/if}</td>
      <td class:warn={near(e)}>{near(e) ? '▲\u00a0' : ''}{day(e.review_by)}</td>
      <Cell entry={e} />
    {/snippet}
  </Table>
{/snippet}

<header class="top">
  <h1>{t('entries.title')}</h1>
  <div class="does">
    {#if session.may('entries.write')}<a class="button" href={to('entries', 'due')}>{lifecycle('due.title')}</a>{/if}
    {#if session.may('entries.write')}<a class="button" href={to('entries', 'import')}>{t('import.title')}</a>{/if}
    {#if session.may('entries.export')}
      <button type="button" aria-expanded={exporting} onclick={() => (exporting = !exporting)}>{exportWords('export.open')}</button>
    {/if}
    {#if session.may('entries.write') || (session.may('provisional.write') && !session.me?.stamp.connected)}<a class="button main" href={to('entries', 'new')}>{t('entries.new')}</a>{/if}
  </div>
</header>

<Notices notices={cluster.value?.exports} />
<Summary counts={cluster.value?.alerts} />

<section class="panel">
  <Form {sending} go={sought.words.trim() ? t('entries.search') : t('entries.list')} submit={search} label={t('entries.search')}>
    <div class="grid">
      <Input label={t('entries.where')} at="/where" bind:value={sought.where as string} options={(['name', 'words', 'document', 'case', 'authority'] as const).map((k) => [k, t(`entries.where.${k}`)])} />
      <Input label={t('entries.words')} at={sought.where === 'name' ? '/q' : '/text'} bind:value={sought.words} maxlength={200} type="search" />
      <Input label={t('entry.status')} at="/status" bind:value={sought.status} options={[['', t('all')], ...statuses.map((s) => [s, t(`status.${s}`)] as const)]} />
      <Input label={t('entry.category')} at="/category" bind:value={sought.category} options={[['', t('all')], ...categories.map((c) => [c, t(`category.${c}`)] as const)]} />
      {#if !sought.words.trim()}<Input label={t('entries.due')} at="/due" bind:value={sought.due} options={[['', t('all')], ['review', t('entries.due.review')], ['15', t('entries.due.soon')], ['122', t('entries.due.later')], ...toComplete]} />{/if}
    </div>
    {#if sought.words.trim()}<Input label={t('reason')} at="/reason" bind:value={sought.reason} maxlength={500} hint={t('reason.hint')} />{/if}
  </Form>
</section>

{#if exporting}
  <Export filters={{ ...filters(), ...(!sought.words.trim() && due()) }} close={() => (exporting = false)} done={() => cluster.look()} />
{/if}

{#if found}
  <p role="status">{t('entries.found', { n: found.items.length })}</p>
  {@render listed(found)}
{:else}
  <Shown of={list}>
    {#snippet children(l)}
      {@render listed(l)}
      {#if l.next}<button type="button" aria-disabled={more.busy} onclick={() => further(l)}>{t('more')}</button>{/if}
      <Fault of={more.problem} />
    {/snippet}
  </Shown>
{/if}
<p class="does"><a class="back" href={to('entries', 'provisional')}>{t('provisional.title')}</a> <a class="back" href={to('entries', 'names')}>{t('families.title')}</a></p>
