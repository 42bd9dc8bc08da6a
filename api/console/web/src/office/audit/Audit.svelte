<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../api'
  import { to } from '../../route.svelte'
  import { session } from '../../session.svelte'
  import { moment, word } from '../../words.svelte'
  import Fault from '../parts/Fault.svelte'
  import Input from '../parts/Input.svelte'
  import Shown from '../parts/Shown.svelte'
  import Table from '../parts/Table.svelte'
  import { knowPeople, who } from '../people.svelte'
  import { Reading } from '../read.svelte'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import { t as own } from './words'
  import Event from './Event.svelte'
  import Verification from './Verification.svelte'

  type Page = Schemas['AuditPage']
  type Kind = Schemas['AuditEvent']['kind']
  const kinds: Kind[] = ['search', 'read', 'write', 'policy', 'cluster', 'login', 'logout', 'export', 'denied', 'alert']
  const log = new Reading<Page>(() => answer(api.GET('/v1/audit', { params: { query: { newest: true, limit: 200 } } })))
  const more = new Sending()
  let kind = $state('')
  let text = $state('')
  let open = $state.raw<Schemas['AuditEvent'] | null>(null)
  onMount(() => {
    void knowPeople()
    void log.look()
  })

  async function further(from: Page) {
    const query = { newest: true, limit: 500, cursor: from.next! }
    const got = await more.run(query, (_, signal) => answer(api.GET('/v1/audit', { params: { query }, signal })))
    if (got) log.value = { ...got, items: [...from.items, ...got.items] }
  }
  /** Those of what was read that hold the words, in any field. */
  const kept = (items: Schemas['AuditEvent'][]) => {
    const words = text.trim().toLowerCase()
    return items.filter((e) => (!kind || e.kind === kind) && (!words || [e.principal, who(e.principal), e.post, e.reason, e.operation, word('operation', e.operation), e.subject, e.outcome, e.query, ...(e.entries ?? []), ...(e.reports ?? [])].some((f) => f?.toLowerCase().includes(words))))
  }
  const about = (e: Schemas['AuditEvent']) => (e.entries?.length ? t('audit.entries', { n: e.entries.length }) : e.subject ? who(e.subject) : '–')
</script>

<h1>{t('audit.title', { name: session.me?.node_name ?? '' })}</h1>
<p>{t('audit.help')} <a class="back" href={to('log', 'erasures')}>{t('erasures.title')}</a> <a class="back" href={to('log', 'journal')}>{t('journal.title')}</a></p>
<Verification />
<section class="panel"><div class="grid">
  <Input label={t('audit.kind')} at="/kind" bind:value={kind} options={[['', t('all')], ...kinds.map((k) => [k, t(`audit.kind.${k}`)] as const)]} />
  <Input label={t('audit.filter')} at="/filter" bind:value={text} type="search" hint={t('audit.filter.hint')} />
</div></section>
<Shown of={log}>
  {#snippet children(l)}
    {@const shown = kept(l.items)}
    {#each l.missing ?? [] as gap (gap)}
      {@const facts = { name: gap.name, until: moment(gap.until) }}
      <p class="warn">
        ▲ {gap.since ? own('former.part', { ...facts, since: moment(gap.since) }) : own('former.all', facts)}
      </p>
    {/each}
    <p role="status">{t('audit.shown', { n: shown.length, all: l.items.length })}</p>
    <Table label={t('audit.title', { name: '' })}
        heads={[t('audit.time'), t('audit.who'), t('audit.what'), t('reason'), t('audit.about'), t('audit.outcome')]}
        rows={shown} key={(e) => `${e.former_node ?? ''}/${e.seq}`} none={t('audit.none')}>
      {#snippet row(e)}
        <th scope="row">
            <button type="button" class="link" onclick={() => (open = e)}>{moment(e.time)}</button>
            {#if e.former_node}<span class="note">{own('former.event')}</span>{/if}
          </th>
        <td>{who(e.principal)}<span class="note">{[e.role && word('role', e.role), e.post].filter(Boolean).join(', ')}</span></td>
        <td>{t(`audit.kind.${e.kind}`)}<span class="note">{word('operation', e.operation)}</span></td>
        <td><bdi>{e.reason || '–'}</bdi></td>
        <td>{about(e)}</td>
        <td class:bad={e.outcome !== 'ok'}>{e.outcome === 'ok' ? t('audit.ok') : `✕ ${e.outcome}`}</td>
      {/snippet}
    </Table>
    {#if l.next}<button type="button" aria-disabled={more.busy} onclick={() => further(l)}>{t('audit.older')}</button>{/if}
    <Fault of={more.problem} />
  {/snippet}
</Shown>
{#if open}<Event event={open} close={() => (open = null)} />{/if}
