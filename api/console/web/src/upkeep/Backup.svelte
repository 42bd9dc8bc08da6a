<!-- The state of the cluster's backups, keys and retention. -->
<script lang="ts">
  import { advice, age, answer, api, Card, join, moment, Note, Reading, Row, type Schemas, session, Shown, t, to } from '../office/kit'
  import Backups from './Backups.svelte'
  import Command from './Command.svelte'
  import Facts from './Facts.svelte'
  import { maxBackupAge } from './limits'
  import { keepFresh } from './state'

  let { status }: { status: Schemas['ClusterStatus'] } = $props()
  const { last_backup: backup, settings } = $derived(status)
  const verdict = $derived(!backup ? 'backup_none' : backup.age_s > maxBackupAge ? 'backup_old' : 'backup')
  const mayManage = session.may('cluster.manage')
  const keys = new Reading(() => answer(api.GET('/v1/cluster/keys')))
  if (mayManage) keepFresh(keys, 15_000)
  const periods = ['ended', 'traces', 'audit'] as const

  const describeKey = (isChanging: boolean, late: string[] = []) =>
    isChanging ? join(t('keys.changing'), late.length && t('keys.waits', { names: late.join(', ') })) : t('post.joined')
</script>

<div class="halves">
  <Card title={t('backup.title')}>
    <Note tone={verdict === 'backup' ? 'good' : 'warn'}>{t(`safety.${verdict}`, { at: backup ? moment(backup.taken_at) : '' })}</Note>
    {#if mayManage && !status.home}<Backups />{/if}
  </Card>
  <div>
    <Card title={t('keys.state')}>
      {#if status.key_files_warning}<Note>{t('safety.keys')}</Note>{:else if !mayManage}<p>{t('safety.keys_good')}</p>{/if}
      {#each status.expiries ?? [] as end, i (i)}<Note tone={end.ended ? 'danger' : 'warn'}>{advice(end.advice)}</Note>{/each}
      <Shown of={keys}>
        {#snippet children({ node, cluster, tls, authority })}
          <Facts of={[
            [t('keys.cluster'), describeKey(cluster.retiring, cluster.waits_for)],
            [t('keys.node'), join(describeKey(node.resealing), node.problem)],
            [t('keys.tls'), describeKey(tls.replacing, tls.waits_for)],
            [t('keys.authority'), describeKey(authority.step !== 'settled', authority.waits_for)],
          ]} />
          {#if authority.step === 'ready'}<Note>{t('theft.authority')}</Note>{/if}
          <ul class="rows"><Command of="rotate" text="vigie cluster rotate cluster --reason '{t('command.rotate')}'" /></ul>
        {/snippet}
      </Shown>
    </Card>
    {#if settings}
      <Card title={t('keep.title')}>
        {#if status.retention_warning}<Note>{advice(status.retention_warning)}</Note>{/if}
        <Facts of={periods.map((key) => [t(`keep.${key}`), settings[`${key}_s`] ? age(settings[`${key}_s`] * 1000) : t('limit.none')])} />
        {#if mayManage}<ul class="rows"><Row title={t('keep.change')} href={to('accounts', 'settings/retention')} /></ul>{/if}
      </Card>
    {/if}
  </div>
</div>

<style>
  ul.rows { margin-top: var(--pad); }
</style>
