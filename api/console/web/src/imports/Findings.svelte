<!-- What an import has to say about lines, the gravest kind first. A repeated text stands once. -->
<script lang="ts">
  import { Card, groupRepeats, nameLines, t, Table, Tag } from '../office/kit'
  import type { Tone } from '../ui/tone'
  import { explain, type Finding, findRow, nameField } from './findings'

  let { kinds }: { kinds: [label: string, tone: Tone, findings: Finding[]][] } = $props()
  const pageSize = 200
  let limit = $state(pageSize)
  const groups = $derived(kinds.flatMap(([label, tone, findings]) =>
    groupRepeats([...findings].sort((a, b) => a.line - b.line), (f) => `${label} ${nameField(f.field)} ${explain(f)}`)
      .map(([key, same]) => ({ key, label, tone, first: same[0]!, lines: same.map(({ line }) => findRow(line)).filter(Boolean) }))))
</script>

{#if groups.length}
  <Card title={t('run.findings')}>
    <Table label={t('run.why')} heads={[t('run.line'), t('run.why')]} rows={groups.slice(0, limit)} key={({ key }) => key} none="">
      {#snippet row({ label, tone, first, lines })}
        <th scope="row">{lines.length > 1 ? nameLines(lines) : (lines[0] ?? '–')}</th>
        <td class="id"><Tag {tone}>{label}</Tag> <strong><bdi>{nameField(first.field)}</bdi></strong> {explain(first)}</td>
      {/snippet}
    </Table>
    {#if groups.length > limit}<button type="button" onclick={() => (limit += pageSize)}>{t('more')}</button>{/if}
  </Card>
{/if}
