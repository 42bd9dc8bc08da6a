<!-- The unfinished imports above the children, and below them one's own earlier imports, with the undoing of those or of a colleague's. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { answer, api, Card, moment, number, Shown, startReading, t, Table, to } from '../office/kit'
  import type { Kind } from './kinds'
  import Undo from './Undo.svelte'
  import Unfinished from './Unfinished.svelte'

  let { kind, children }: { kind: Kind; children: Snippet } = $props()
  const past = startReading(() => answer(api.GET('/v1/imports')))
  const rows = $derived((past.value?.items ?? []).filter((one) => !!one.documents === (kind.name === 'documents')))
  const heads = $derived([t('stage.file'), t('decided.date'), t('undo.written'), t('actions')])
  let undo = $state<Undo>()
</script>

{#each (kind.name === 'entries' && past.value?.unfinished) || [] as left (left.source + left.at)}
  <Unfinished {left} changed={() => past.look()} />
{/each}
{@render children()}
<Card title={t('undo.past')}>
  {#snippet aside()}<button type="button" class="quiet" onclick={() => undo?.ask()}>{t('undo.other')}</button>{/snippet}
  <Undo bind:this={undo} {kind} changed={() => past.look()} />
  <Shown of={past}>
    <Table label={t('undo.written')} {heads} {rows} key={({ batch }) => batch} none={t('undo.none')}>
      {#snippet row({ batch, label, at, written, undone })}
        <th scope="row"><bdi>{label || batch}</bdi></th>
        <td>{moment(at)}</td>
        <td>{number(written)} {undone ? t('undo.already', { n: undone }) : ''}</td>
        <td class="act">
          {#if kind.name !== 'documents'}<a class="button quiet" href={to('entries', `batch/${batch}`)}>{t('many.show')}</a>{/if}
          <button type="button" class="quiet" onclick={() => undo?.ask(batch, label)}>{t('undo.this')}</button>
        </td>
      {/snippet}
    </Table>
  </Shown>
</Card>
