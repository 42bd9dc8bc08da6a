<script lang="ts">
  import { answer, api, type Schemas } from '../../api'
  import { begin, to } from '../../route.svelte'
  import { word } from '../../words.svelte'
  import Shown from '../parts/Shown.svelte'
  import { Reading } from '../read.svelte'
  import { t as office } from '../words'
  import Assessment from './Assessment.svelte'
  import { listDue } from './due'
  import { t } from './words'

  // The due entries, one at a time. first is the id of the one to begin with.
  let { first }: { first: string } = $props()
  const list = new Reading(async () => (await listDue()).sort((a, b) => Number(b.id === first) - Number(a.id === first)))
  let position = $state(0)
  let skipped = $state(0)
  let last = $state.raw<{ text: string; warnings: Schemas['Warning'][] }>()
  const due = $derived(list.value?.[position])
  const entry = new Reading<Schemas['Entry']>(() => answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: due!.id } } })))
  void list.look()
  $effect(() => {
    if (due) void entry.look()
  })

  function advance(outcome: 'kept' | 'ended' | 'skipped', written?: Schemas['EntryWritten']) {
    const name = entry.value?.names[0]?.full ?? office('entries.unnamed')
    last = { text: t(`due.${outcome}`, { name }), warnings: written?.warnings ?? [] }
    if (outcome === 'skipped') skipped++
    entry.value = null
    entry.problem = null
    position++
    begin()
  }
</script>

<p><a class="back" href={to('entries')}>← {office('entries.title')}</a></p>
<h1>{t('due.title')} {#if due}<span class="hint">{position + 1} / {list.value?.length}</span>{/if}</h1>
<div role="status">
  {#if last}
    <p class="hint">{last.text}</p>
    {#each last.warnings as warning, i (i)}<p class="problem">▲ {word('warning', warning.code, warning.detail)}</p>{/each}
  {/if}
</div>
<Shown of={list}>
  {#if due}
    <Shown of={entry}>
      {#snippet children(shown)}
        {#key shown.id}<Assessment entry={shown} {due} {advance} reread={() => entry.look()} />{/key}
      {/snippet}
    </Shown>
    {#if entry.problem && !entry.value}<button type="button" onclick={() => advance('skipped')}>{t('due.next')}</button>{/if}
  {:else}
    <p class="panel">{skipped ? t('due.left', { n: skipped }) : t('due.none')}</p>
  {/if}
</Shown>
