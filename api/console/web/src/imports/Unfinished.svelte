<!-- What an import has left to decide, as the node has it: for whoever comes after a reload, or on another computer. -->
<script lang="ts">
  import { Ask, Card, groupRepeats, moment, nameLines, Note, Row, type Schemas, Sending, t, word } from '../office/kit'
  import { Departures, settle } from './departures.svelte'
  import { explain, nameField } from './findings'
  import Gone from './Gone.svelte'

  let { left, changed }: { left: Schemas['UnfinishedImport']; changed: () => unknown } = $props()
  const sending = new Sending()
  const departures = $derived(new Departures(left))
  const title = $derived([left.label, left.source === '#' ? '' : left.source, moment(left.at)].filter(Boolean).join(' · '))
  const rowCount = $derived((left.rows?.length ?? 0) + (left.more_rows ?? 0))
  let isAsked = $state(false)

  function describe({ code, field, pending }: Schemas['OpenRow']): string {
    if (pending) return `${t('plan.held')}. ${word('hold', code ?? '', '')}`
    return [t('run.problems'), nameField(field), explain({ line: 0, code, field, detail: '' })].filter(Boolean).join(' · ')
  }

  async function skipRows() {
    if (!(await settle(sending, left, 'rows'))) return false
    changed()
    return true
  }
</script>

<Note><strong>{t('left.title')}</strong> <bdi>{title}</bdi></Note>
<Gone {departures} isWritten more={left.more_gone} {changed} />
{#if rowCount}
  <Card title={t('left.rows', { n: rowCount })}>
    {#snippet aside()}<button type="button" onclick={() => (isAsked = true)}>{t('left.skip')}</button>{/snippet}
    <p class="hint">{t('left.rows.help')}</p>
    <ul class="rows scroll">
      {#each groupRepeats(left.rows ?? [], describe) as [text, rows] (text)}
        <Row title={rows.length > 1 ? nameLines(rows.map(({ row }) => row)) : `${t('run.line')} ${rows[0]!.row}`} note={text} />
      {/each}
    </ul>
  </Card>
{/if}
{#if isAsked}
  <Ask title={t('left.skip')} go={t('left.skip')} {sending} submit={skipRows} close={() => (isAsked = false)}>
    <p>{t('left.skip.help')}</p>
  </Ask>
{/if}
