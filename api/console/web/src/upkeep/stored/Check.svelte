<script lang="ts">
  import { onDestroy } from 'svelte'
  import { Ask, Fault, t, Table, to } from '../../office/kit'
  import { FaceCheck } from './check.svelte'

  const check = new FaceCheck()
  let asking = $state(false)
  const repair = $derived(t('stored.repair', { n: check.repairable.length }))
  const heads = $derived([t('entry.title'), t('stored.finding')])
  onDestroy(() => check.reading.cancel())
</script>

<p class="hint">{t('stored.check.help')}</p>
<button type="button" onclick={() => (check.reading.busy ? check.reading.cancel() : check.run())}>
  {t(check.reading.busy ? 'stored.check.stop' : check.stage === 'begun' ? 'stored.check.resume' : 'stored.check')}
</button>
<Fault of={check.reading.problem} />
<p role="status">
  {#if check.stage === 'begun'}{t('stored.check.count', { n: check.checked })}{/if}
  {#if check.stage === 'done'}{t('stored.check.done', { n: check.checked, found: check.findings.length })}{/if}
</p>
{#if check.findings.length}
  <Table label={t('stored.finding')} {heads} rows={check.findings} key={(f) => f.entry_id + f.face_id} none="">
    {#snippet row(f)}
      <th scope="row"><a href={to('entries', f.entry_id)}>{t('entry.open')}</a><span class="note">{f.entry_id}</span></th>
      <td class={{ warn: !f.repaired }}>{f.repaired ? t('stored.repaired') : t(`stored.problem.${f.problem}`)}</td>
    {/snippet}
  </Table>
{/if}
{#if check.repairable.length}<button type="button" class="main" onclick={() => (asking = true)}>{repair}</button>{/if}
{#if asking}
  <Ask title={repair} go={repair} sending={check.repairing} submit={(reason) => check.repair(reason)} close={() => (asking = false)}
    reason={t('reason')}>
    <p>{t('stored.repair.help')}</p>
  </Ask>
{/if}
