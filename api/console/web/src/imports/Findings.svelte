<!-- What an import has to say about lines, the gravest kind first. A repeated text stands once. -->
<script lang="ts">
  import { Card, groupRepeats, nameLines, t, Table, Tag } from '../office/kit'
  import type { Tone } from '../ui/tone'
  import { explain, type Finding, findRow, nameField } from './findings'

  type Props = {
    kinds: [label: string, tone: Tone, findings: Finding[]][]
    /** The names in other entries by id, and the persons of the file by line. */
    names: Record<string, string>
    persons: Map<number, string | undefined>
  }
  let { kinds, names, persons }: Props = $props()
  const heads = $derived([t('run.line'), t('run.why'), t('column.name')])
  const pageSize = 200
  let limit = $state(pageSize)
  const groups = $derived(kinds.flatMap(([label, tone, findings]) =>
    groupRepeats([...findings].sort((a, b) => a.line - b.line), (f) => `${label} ${nameField(f.field)} ${explain(f, names)}`)
      .map(([key, same]) => ({ key, label, tone, same, lines: same.map(({ line }) => findRow(line)).filter(Boolean) }))))
  const maxPersons = 5

  function namePersons(findings: Finding[]): string {
    const all = findings.map(({ line }) => persons.get(line)).filter(Boolean)
    return all.slice(0, maxPersons).join(', ') + (all.length > maxPersons ? '…' : '')
  }
</script>

{#if groups.length}
  <Card title={t('run.findings')}>
    <Table label={t('run.why')} {heads} rows={groups.slice(0, limit)} key={({ key }) => key} none="">
      {#snippet row({ label, tone, same, lines })}
        {const first = $derived(same[0]!)}
        <th scope="row">{lines.length > 1 ? nameLines(lines) : (lines[0] ?? '–')}</th>
        <td class="id">
          <Tag {tone}>{label}</Tag> <strong><bdi>{nameField(first.field)}</bdi></strong> {explain(first, names)}
        </td>
        <td><bdi>{namePersons(same) || '–'}</bdi></td>
      {/snippet}
    </Table>
    {#if groups.length > limit}<button type="button" onclick={() => (limit += pageSize)}>{t('more')}</button>{/if}
  </Card>
{/if}
