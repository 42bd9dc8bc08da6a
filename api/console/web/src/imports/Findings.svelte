<!-- Problems, warnings or skipped lines, in the order of the file. -->
<script lang="ts">
  import { groupRepeats, nameLines } from '../office/faults'
  import Table from '../office/parts/Table.svelte'
  import { t } from '../office/words'
  import { explain, type Finding, findRow, nameField } from './findings'

  let { label, findings }: { label: string; findings: Finding[] } = $props()
  const pageSize = 200
  let limit = $state(pageSize)
  const groups = $derived(groupRepeats([...findings].sort((a, b) => a.line - b.line), (f) => `${nameField(f.field)} ${explain(f)}`))
</script>

<div class="findings">
  <Table {label} heads={[t('run.line'), t('import.field'), t('run.why')]} rows={groups.slice(0, limit)} key={([text]) => text} none="">
    {#snippet row([, same])}
      {@const finding = same[0]!}
      {@const lines = same.map(({ line }) => findRow(line)).filter(Boolean)}
      <th scope="row">{lines.length > 1 ? nameLines(lines) : (lines[0] ?? '–')}</th>
      <td><bdi>{nameField(finding.field)}</bdi></td>
      <td>{explain(finding)}</td>
    {/snippet}
  </Table>
  {#if groups.length > limit}<button type="button" onclick={() => (limit += pageSize)}>{t('more')}</button>{/if}
</div>
