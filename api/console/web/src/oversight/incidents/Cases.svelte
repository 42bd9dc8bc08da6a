<script lang="ts">
  import { session } from '../../account/session.svelte'
  import type { Schemas } from '../../lib/api'
  import { age, moment, word } from '../../lib/words.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import type { Reading } from '../../office/read.svelte'
  import { t } from '../../office/words'
  import Case from './Case.svelte'

  type Props = { of: Reading<Schemas['CaseList']>; label: string; none: string; write: boolean }
  let { of, label, none, write }: Props = $props()
  let open = $state('')
  const soon = 86_400_000
  const left = (c: Schemas['Case']) => Date.parse(c.due) - session.now
</script>

<Shown {of}>
  {#snippet children(l)}
    <Table {label} heads={[t('cases.number'), t('cases.what'), t('cases.since'), t('cases.due'), t('entry.status')]} rows={l.items} key={(c) => c.id} {none}>
      {#snippet row(c)}
        <th scope="row"><button type="button" class="link" onclick={() => (open = c.id)}>{c.id}</button></th>
        <td>
          <bdi>{c.watch ? word('watch', c.watch.split(':')[0]!, c.title) : c.title}</bdi>
          {#if c.watch}<span class="note">{t('cases.noticed')}</span>{/if}
          {#if c.edge_post}<span class="note">{t('cases.edge_post', { name: c.edge_post })}</span>{/if}
        </td>
        <td>{moment(c.known_at)}</td>
        <td class:bad={c.late} class:warn={!c.met_at && !c.late && left(c) < soon}>
          {#if c.met_at}{t('cases.met', { at: moment(c.met_at) })}{:else if c.late}✕ {t('cases.late', { age: age(-left(c)) })}{:else}{left(c) < soon ? '▲ ' : ''}{t('cases.left', { age: age(left(c)) })}{/if}
        </td>
        <td><span class="tag" class:draft={!c.met_at}>{t(c.closed_at ? 'cases.closed' : c.met_at ? 'cases.answered' : 'cases.open')}</span></td>
      {/snippet}
    </Table>
    {@const one = l.items.find((c) => c.id === open)}
    {#if one}<Case {one} {write} changed={() => of.look()} close={() => (open = '')} />{/if}
  {/snippet}
</Shown>
