<!-- The incidents or the requests, each with its deadline. -->
<script lang="ts">
  import { CircleCheck } from 'lucide'
  import { age, answer, api, Empty, moment, session, Shown, startReading, t, Table, Tag, word } from '../../office/kit'
  import Case from './Case.svelte'
  import Incident from './Incident.svelte'
  import Request from './Request.svelte'

  let { kind }: { kind: 'incidents' | 'requests' } = $props()
  const list = startReading(() => answer(kind === 'incidents' ? api.GET('/v1/incidents') : api.GET('/v1/subject-requests')))
  const write = $derived(session.may(`${kind}.manage`))
  const Adding = $derived(kind === 'incidents' ? Incident : Request)
  const heads = $derived([t('column.number'), t('audit.what'), t('audit.time'), t('cases.due'), t('column.status')])
  const soon = 86_400_000
  let open = $state('')
  let isAdding = $state(false)
</script>

<div class="top">
  <p>{t(`${kind}.help`)}</p>
  {#if write}<button type="button" class="main" onclick={() => (isAdding = true)}>{t(`${kind}.add`)}</button>{/if}
</div>
<Shown of={list}>
  {#snippet children({ items })}
    {const one = $derived(items.find((c) => c.id === open))}
    {#if !items.length}<div class="panel"><Empty icon={CircleCheck}><p>{t(`${kind}.none`)}</p></Empty></div>{/if}
    <Table label={t(`${kind}.title`)} {heads} rows={items} key={(c) => c.id} none="">
      {#snippet row(c)}
        {const left = $derived(Date.parse(c.due) - session.now)}
        <th scope="row" class="short"><button type="button" class="quiet" onclick={() => (open = c.id)}>{c.id}</button></th>
        <td>
          <bdi>{c.watch ? word('watch', `noticed_${c.watch.split(':')[0]}`, c.title) : c.title}</bdi>
          {#if c.watch}<span class="note">{t('cases.noticed')}</span>{/if}
          {#if c.edge_post}<span class="note">{t('cases.edge_post', { name: c.edge_post })}</span>{/if}
        </td>
        <td>{moment(c.known_at)}</td>
        <td>
          {#if c.met_at}{t('cases.met', { at: moment(c.met_at) })}
          {:else if c.late}<Tag tone="danger">{t('cases.late', { age: age(-left) })}</Tag>
          {:else}<Tag tone={left < soon ? 'warn' : 'calm'}>{t('cases.left', { age: age(left) })}</Tag>{/if}
        </td>
        <td><Tag tone={c.met_at ? 'good' : 'warn'}>{t(c.closed_at ? 'act.closed' : c.met_at ? 'cases.answered' : 'unit.trouble')}</Tag></td>
      {/snippet}
    </Table>
    {#if one}<Case {one} {write} changed={() => list.look()} close={() => (open = '')} />{/if}
  {/snippet}
</Shown>
{#if isAdding}<Adding done={() => list.look()} close={() => (isAdding = false)} />{/if}
