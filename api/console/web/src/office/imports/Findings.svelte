<!-- Problems, warnings or skipped lines, in the order of the file. -->
<script lang="ts">
  import Table from '../parts/Table.svelte'
  import { t } from '../words'
  import { explain, type Finding, findRow, nameField } from './findings'

  let { label, findings }: { label: string; findings: Finding[] } = $props()
  const pageSize = 200
  let limit = $state(pageSize)
  const rows = $derived([...findings].sort((a, b) => a.line - b.line).slice(0, limit).map((finding, index) => ({ finding, index })))
</script>

<div class="findings">
  <Table {label} heads={[t('run.line'), t('import.field'), t('run.why')]} {rows} key={({ index }) => index} none="">
    {#snippet row({ finding })}
      <th scope="row">{findRow(finding.line) || '–'}</th>
      <td><bdi>{nameField(finding.field)}</bdi></td>
      <td>{explain(finding)}</td>
    {/snippet}
  </Table>
  {#if findings.length > limit}<button type="button" onclick={() => (limit += pageSize)}>{t('more')}</button>{/if}
</div>
