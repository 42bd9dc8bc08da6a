<!-- The state of this node's backups, keys and retention. No request can change them, so administrators get the commands. -->
<script lang="ts">
  import { advice, age, answer, api, Card, join, moment, Note, Reading, type Schemas, session, Shown, t } from '../office/kit'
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
  const writeDuration = (seconds: number) => (seconds && seconds % 3600 === 0 ? `${seconds / 3600}h` : `${seconds}s`)
</script>

<div class="halves">
  <Card title={t('backup.title')}>
    <Note tone={verdict === 'backup' ? 'good' : 'warn'}>{t(`safety.${verdict}`, { at: backup ? moment(backup.taken_at) : '' })}</Note>
    {#if mayManage}
      <ul class="rows">
        <Command of="key" text="vigie backup key --out backup.key" />
        <Command of="make" text="vigie-run backup --dir /var/backups/vigie --recipients-file /etc/vigie/backup.recipients" />
        <Command of="verify" text="vigie backup verify vigie.backup --identity backup.key" />
        <Command of="restore"
          text="vigie-run restore vigie.backup --config /etc/vigie/vigie.yaml --identity backup.key --reason '{t('command.restore')}'" />
      </ul>
    {/if}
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
        {#if mayManage}
          {@const lines = periods.map((key) => `  ${key}: ${writeDuration(settings[`${key}_s`])}`)}
          <ul class="rows"><Command of="keep" text={['retention:', ...lines].join('\n')} /></ul>
        {/if}
      </Card>
    {/if}
  </div>
</div>

<style>
  ul.rows { margin-top: var(--pad); }
</style>
