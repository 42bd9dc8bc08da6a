<!-- Audit events, which can be narrowed down and opened. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { moment, word } from '../../lib/words.svelte'
  import Input from '../../office/parts/Input.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { t } from '../../office/words'
  import Event from './Event.svelte'

  type AuditEvent = Schemas['AuditEvent']
  let { events, label }: { events: AuditEvent[]; label: string } = $props()
  const kinds = ['search', 'read', 'write', 'policy', 'cluster', 'login', 'logout', 'export', 'denied', 'alert'] as const
  const pageSize = 200
  let limit = $state(pageSize)
  let kind = $state('')
  let text = $state('')
  let open = $state.raw<AuditEvent | null>(null)
  const shown = $derived(events.filter((e) => (!kind || e.kind === kind) && holdsText(e)))
  const heads = $derived([t('audit.time'), t('audit.who'), t('audit.what'), t('reason'), t('audit.about')])

  function holdsText(e: AuditEvent) {
    const fields = [
      e.principal, e.principal_name, e.post, e.node, e.reason, e.operation, word('operation', e.operation), e.subject, e.subject_name,
      e.outcome, e.query, ...(e.entries ?? []), ...(e.reports ?? []),
    ]
    return fields.some((field) => field?.toLowerCase().includes(text.trim().toLowerCase()))
  }

  function describeSubject(e: AuditEvent) {
    if (e.entries?.length) return t('audit.entries', { n: new Set(e.entries).size })
    if (e.withheld?.length) return t('audit.withheld')
    return e.suppressed?.length ? t('audit.suppressed') : (e.subject_name ?? e.subject ?? '')
  }
</script>

<div class="grid">
  <Input label={t('audit.kind')} at="/kind" bind:value={kind}
    options={[['', t('all')], ...kinds.map((k) => [k, t(`audit.kind.${k}`)] as const)]} />
  <Input label={t('audit.filter')} at="/filter" bind:value={text} type="search" />
</div>
<p role="status">{t('audit.shown', { n: shown.length, all: events.length })}</p>
<div class="events">
  <Table {label} {heads} rows={shown.slice(0, limit)} key={(e) => `${e.node ?? e.former_node}/${e.seq}/${e.time}`} none={t('audit.none')}>
    {#snippet row(e)}
      <th scope="row">
        <button type="button" class="link" onclick={() => (open = e)}>{moment(e.time)}</button>
        <span class="note">{e.former_node ? t('former.event') : e.node}</span>
      </th>
      <td>
        <bdi>{e.principal_name ?? e.principal}</bdi>
        <span class="note">{[e.role && word('role', e.role), e.post].filter(Boolean).join(', ')}</span>
      </td>
      <td>
        {word('operation', e.operation)}
        {#if e.outcome !== 'ok'}<span class="line bad">✕ {t('trail.refused')} ({e.outcome})</span>{/if}
        {#if e.refreshed_at}<span class="note">{t('trail.refreshes', { n: e.refreshes ?? 0, at: moment(e.refreshed_at) })}</span>{/if}
      </td>
      <td><bdi>{e.reason}</bdi></td>
      <td>{describeSubject(e)}</td>
    {/snippet}
  </Table>
</div>
{#if shown.length > limit}<button type="button" onclick={() => (limit += pageSize)}>{t('more')}</button>{/if}
{#if open}<Event event={open} close={() => (open = null)} />{/if}

<style>
  @media (max-width: 40rem) {
    .events :global(.scroll table) { width: 100%; }
    .events :global(thead) { display: none; }
    .events :global(tr) { display: grid; grid-template-columns: auto 1fr; padding-block: .5rem; }
    .events :global(tr + tr) { border-top: 1px solid var(--rule); }
    .events :global(.scroll tr > *) { max-width: none; padding-block: 0; border: 0; overflow-wrap: anywhere; }
    .events :global(td + td) { grid-column: 1 / -1; }
  }
</style>
