<!-- The one-time passwords of an import, to be printed and cut into strips. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import { type Schemas, t, Table } from '../../office/kit'
  import { printPage } from '../../stop/print'
  import { slipStyle } from './slipstyle'

  let { slips }: { slips: Schemas['StaffChange'][] } = $props()
  const heads = $derived([t('signin.login'), t('zone.name'), t('post'), t('staff.password')])
  let table: HTMLElement
  let printing: AbortController | undefined
  onDestroy(() => printing?.abort())

  function printSlips() {
    printing?.abort()
    printing = new AbortController()
    void printPage(slipStyle + table.innerHTML, printing.signal)
  }
</script>

<p>{t('staff.once')}</p>
<p><button type="button" class="main" onclick={printSlips}>{t('staff.print')}</button></p>
<div bind:this={table}>
  <Table label={t('staff.password')} {heads} rows={slips} key={(slip) => slip.one_time_password ?? ''} none="">
    {#snippet row(slip)}
      <th scope="row">{slip.login}</th>
      <td><bdi>{slip.full_name}</bdi></td>
      <td>{slip.post}</td>
      <td><code>{slip.one_time_password}</code></td>
    {/snippet}
  </Table>
</div>
