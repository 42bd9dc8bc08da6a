<!-- Audit events in pages, which can be narrowed down and opened. The kind `acts` is everything but reads. -->
<script lang="ts">
  import { Input, moment, type Schemas, t, Table, Tag, word, wordReason } from '../../office/kit'
  import Pager from '../../office/table/Pager.svelte'
  import { pageSize } from '../../office/table/place.svelte'
  import Event from './Event.svelte'

  type AuditEvent = Schemas['AuditEvent']
  let { events, kind = '' }: { events: AuditEvent[]; kind?: string } = $props()
  const kinds = ['acts', 'search', 'read', 'write', 'policy', 'cluster', 'login', 'logout', 'export', 'denied', 'alert'] as const
  let text = $state('')
  let open = $state.raw<AuditEvent | null>(null)
  const shown = $derived(events.filter((e) => (kind === 'acts' ? e.kind !== 'read' : !kind || e.kind === kind) && holdsText(e)))
  // Another filter goes back to the first page.
  let offset = $derived((void [kind, text], 0))
  const rows = $derived(shown.slice(offset, offset + pageSize))
  const heads = $derived([t('audit.time'), t('audit.who'), t('audit.what'), t('audit.about')])

  function holdsText(e: AuditEvent) {
    const fields = [
      e.principal, e.principal_name, e.post, e.node, wordReason(e.reason), e.operation, word('operation', e.operation), e.subject,
      e.subject_name, e.outcome, e.query, e.entry_name, e.case_reference, ...(e.entries ?? []), ...(e.reports ?? []),
    ]
    return fields.some((field) => field?.toLowerCase().includes(text.trim().toLowerCase()))
  }

  function describeSubject(e: AuditEvent) {
    const n = new Set(e.entries).size
    if (e.entry_name) return n > 1 ? `${e.entry_name} (${t('audit.entries', { n })})` : e.entry_name
    if (n) return t('audit.entries', { n })
    if (e.withheld?.length) return t('audit.withheld')
    return e.suppressed?.length ? t('audit.suppressed') : e.subject_name
  }
</script>

<div class="does beside">
  <Input label={t('audit.kind')} at="/kind" bind:value={kind}
    options={[['', t('all')], ...kinds.map((k) => [k, t(`audit.kind.${k}`)] as const)]} />
  <Input label={t('audit.filter')} at="/filter" bind:value={text} type="search" />
  <p role="status">{#if rows.length}{t('table.range', { from: offset + 1, to: offset + rows.length, total: shown.length })}{/if}</p>
  <Pager {offset} total={shown.length} turn={(next) => (offset = next)} />
</div>
{#key offset}<div class="events">
  <Table label={t('nav.log')} {heads} {rows} key={(e) => `${e.node ?? e.former_node}/${e.seq}/${e.time}`} none={t('audit.none')}>
    {#snippet row(e)}
      {const node = $derived(e.former_node ? t('former.event') : e.node)}
      <th scope="row" class="short"><button type="button" class="quiet" onclick={() => (open = e)}>{moment(e.time)}</button></th>
      <td>
        <bdi>{e.principal_name ?? e.principal}</bdi>
        <span class="note">{[e.role && word('role', e.role), e.post, node !== e.post && node].filter(Boolean).join(', ')}</span>
      </td>
      <td>
        {word('operation', e.operation, t(`audit.kind.${e.kind}`))}
        {#if e.outcome !== 'ok'}<Tag tone="warn">{t('trail.refused')}</Tag>{/if}
        <span class="note"><bdi>{wordReason(e.reason)}</bdi></span>
        {#if e.refreshed_at}<span class="note">{t('trail.refreshes', { n: e.refreshes ?? 0, at: moment(e.refreshed_at) })}</span>{/if}
      </td>
      <td><bdi>{describeSubject(e)}</bdi> <span class="note"><bdi>{e.case_reference}</bdi></span></td>
    {/snippet}
  </Table>
</div>{/key}
{#if open}<Event event={open} close={() => (open = null)} />{/if}

<style>
  /* On a phone the cells of an event wrap, so that what was done is in view. */
  @media (max-width: 40rem) {
    div.events :global {
      .scroll table { width: 100%; }
      tr { display: flex; flex-wrap: wrap; align-items: center; border-bottom: 1px solid var(--rule); }
      .scroll :is(th, td) { padding-block: .1rem; border: 0; box-shadow: none; }
    }
  }
</style>
