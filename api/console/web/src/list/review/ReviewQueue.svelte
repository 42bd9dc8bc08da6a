<script lang="ts">
  import { answer, api, begin, Head, lang, Reading, type Schemas, Shown, startReading, t, to } from '../../office/kit'
  import Warning from '../../person/Warning.svelte'
  import Export from '../export/Export.svelte'
  import Assessment from './Assessment.svelte'
  import { explainDue, listDue } from './due'
  import { horizonDays } from './horizon'

  // The due or the selected entries, one at a time. first is the id of the one to begin with.
  let { first, selected }: { first: string; selected?: Schemas['EntrySummary'][] | undefined } = $props()
  let seen = $state.raw<string[]>([])
  const list = startReading(async () => {
    const { items, left } = selected ? { items: selected.map(explainDue), left: selected.length } : await listDue(seen)
    return { items: items.sort((a, b) => Number(b.id === first) - Number(a.id === first)), total: seen.length + left }
  })
  /** The assessments so far, because each must be about one person. */
  const given: string[] = []
  let isExporting = $state(false)
  let skipped = $state(0)
  let last = $state.raw<{ text: string; warnings: Schemas['Warning'][] }>()
  const due = $derived(list.value?.items.find(({ id }) => !seen.includes(id)))
  const entry = new Reading<Schemas['Entry']>(() => answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: due!.id } } })))
  $effect(() => {
    if (due) void entry.look()
  })

  function advance(outcome: 'kept' | 'ended' | 'skipped', written?: Schemas['EntryWritten']) {
    const name = entry.value?.names[0]?.full ?? t('lead.nameless')
    last = { text: t(`due.${outcome}`, { name }), warnings: written?.warnings ?? [] }
    if (outcome === 'skipped') skipped++
    entry.value = null
    entry.problem = null
    seen = [...seen, due!.id]
    if (!due && seen.length < list.value!.total) {
      list.value = null
      void list.look()
    }
    begin()
  }
</script>

<Head title={t('due.title')} note={due && `${seen.length + 1} / ${list.value?.total}`} back={[to('entries'), t('nav.entries')]}>
  {#if due}<button type="button" aria-expanded={isExporting} onclick={() => (isExporting = !isExporting)}>{t('due.sheet')}</button>{/if}
</Head>
{#if isExporting}
  {const filters = $derived(selected ? { entries: selected.map(({ id }) => id) } : { review_within: horizonDays })}
  <p>{t('due.sheet.help')} <a class="back" href={to('imports')}>{t('import.title')}</a></p>
  <Export filters={{ ...filters, review_sheet: lang() }} close={() => (isExporting = false)} done={() => {}} />
{/if}
<div role="status">
  {#if last}
    <p class="hint">{last.text}</p>
    {#each last.warnings as warning, i (i)}<Warning of={warning} />{/each}
  {/if}
</div>
<Shown of={list}>
  {#if due}
    <Shown of={entry}>
      {#snippet children(shown)}
        {#key shown.id}<Assessment entry={shown} {due} {given} {advance} reread={() => entry.look()} />{/key}
      {/snippet}
    </Shown>
    {#if entry.problem && !entry.value}<button type="button" onclick={() => advance('skipped')}>{t('due.next')}</button>{/if}
  {:else}
    <p class="panel">{skipped ? t('due.left', { n: skipped }) : t('due.none')}</p>
  {/if}
</Shown>
