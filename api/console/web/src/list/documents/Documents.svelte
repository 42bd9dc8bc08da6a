<script lang="ts" module>
  import { answer, api, type Schemas } from '../../lib/api'
  import { makeSearchHeader, Place, type Query } from '../../office/table/place.svelte'

  type Row = Schemas['Report']
  const place = new Place<Row, { status: string; issuer: string }>({ status: '', issuer: '' })
</script>

<script lang="ts">
  import { country, DataTable, date, day, Head, Input, Note, Reading, session, t, Tag, to, word } from '../../office/kit'
  import { isOwn } from '../../office/owner'
  import ActOnEach from '../../office/table/ActOnEach.svelte'
  import { TypedValues } from '../../office/typed'
  import Decide from '../../feed/decisions/Decide.svelte'
  import { statuses } from './kind'
  import Report from './Report.svelte'
  import { editing, ReportDraft } from './report.svelte'

  const mayWrite = session.may('documents.write')
  const cluster = new Reading<Schemas['ClusterStatus']>(() => answer(api.GET('/v1/cluster')))
  if (mayWrite) void cluster.look()
  let table: { refresh: () => Promise<void> }
  let isWithdrawing = $state(false)
  const columns = $derived([
    { head: t('column.number'), sort: 'number' },
    { head: t('document.type') },
    { head: t('column.status') },
    { head: t('column.reported'), sort: 'reported' },
    { head: t('column.case_reference'), sort: 'reference' },
    { head: t('column.expires_at'), sort: 'keep_until' },
    { head: t('actions') },
  ])

  const typed = new TypedValues()
  async function load({ words, ...page }: Query): Promise<Schemas['ReportList']> {
    const status = (place.filters.status || undefined) as Schemas['ReportStatus'] | undefined
    const issuer = (await typed.readOne({ pointer: '/issuer', kind: 'country', text: place.filters.issuer })).countries?.[0]
    return answer(api.GET('/v1/documents', { params: { query: { ...page, status, issuer }, header: makeSearchHeader(words) } }))
  }

  const edit = (report: Schemas['Report'] | null) => (editing.draft = new ReportDraft(report))

  let warnings = $state.raw<Schemas['Warning'][]>([])
  function showWritten(found: Schemas['Warning'][] = []) {
    warnings = found
    return table.refresh()
  }

  const nameNumbers = (r: Row): string => r.number + (r.number_to ? ` – ${r.number_to}` : '')
  const nameSelectable = (r: Row): string | undefined => (isOwn(r.origin, cluster.value) && !r.withdrawn ? nameNumbers(r) : undefined)
  async function withdraw({ id }: Row, reason: string, key: string, signal: AbortSignal): Promise<object> {
    const written = await answer(api.POST('/v1/documents/{report}/withdraw', {
      params: { path: { report: id }, header: { 'Idempotency-Key': key } }, body: { reason }, signal,
    }))
    // A warning names the reports that remain, and this one no longer does.
    warnings = [...warnings.filter(({ detail }) => !detail.includes(id)), ...written.warnings ?? []]
    return written
  }
  const listIds = ({ detail }: Schemas['Warning']): string => detail.match(/[A-Z]+-[\da-f-]{36}/g)?.join(', ') ?? ''

  function endWithdrawing(): void {
    isWithdrawing = false
    void table.refresh()
  }
</script>

<Head title={t('documents.title')}>
  {#if mayWrite}
    <a class="button" href={to('imports', 'documents')}>{t('import.title')}</a>
    <button type="button" class="main" onclick={() => edit(null)}>{t('report.add')}</button>
  {/if}
</Head>
{#each warnings as one (one)}<Note role="alert">{word('warning', one.code, one.detail)} {listIds(one)}</Note>{/each}
<DataTable bind:this={table} {place} {columns} {load} label={t('documents.title')} searchLabel={t('documents.words')}
  none={t('documents.none')} usualSort="-reported" nameSelectable={mayWrite ? nameSelectable : undefined}>
  {#snippet filters()}
    <Input label={t('column.status')} at="/status" bind:value={place.filters.status}
      options={[['', t('all')], ...statuses.map((s) => [s, t(`report.${s}`)] as const)]} />
    <Input label={t('papers.issuer')} at="/issuer" bind:value={place.filters.issuer} maxlength={60} />
  {/snippet}
  {#snippet actions()}<button type="button" onclick={() => (isWithdrawing = true)}>{t('documents.withdraw')}</button>{/snippet}
  {#snippet links()}<span class="note">{t('documents.help')}</span>{/snippet}
  {#snippet row(r)}
    {const standing = $derived(r.withdrawn ? t('status.withdrawn') : r.counts ? t(`report.${r.status}`) : t('status.expired'))}
    <th scope="row"><a class="short" href={to('documents', r.id)}>{nameNumbers(r)}</a><span class="note">{country(r.issuer)}</span></th>
    <td>{t(`document.${r.type}`)}</td>
    <td><Tag tone={r.counts ? 'calm' : 'plain'}>{standing}</Tag></td>
    <td>{date(r.reported)}</td>
    <td><bdi>{r.reference}</bdi></td>
    <td>{day(r.keep_until)}</td>
    <td class="act">
      {#if cluster.value && !r.id.startsWith(cluster.value.origin.country)}
        {#if session.may('cluster.manage')}<Decide id={r.id} name={nameNumbers(r)} decision="refuse" done={() => table.refresh()} />{/if}
      {:else if mayWrite && !r.withdrawn}
        <button type="button" class="quiet" aria-label={t('report.change.of', { number: r.number })}
          onclick={() => edit(r)}>{t('entry.edit')}</button>
      {/if}
    </td>
  {/snippet}
</DataTable>
{#if isWithdrawing}
  <ActOnEach {place} title={t('documents.withdraw')} help={t('report.withdraw.help')} asksReason name={nameNumbers} act={withdraw}
    close={endWithdrawing} />
{/if}
{#if editing.draft}{#key editing.draft}<Report of={editing.draft} done={showWritten} />{/key}{/if}
