<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { advice, moment } from '../lib/words.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import { maxBackupAge } from './limits'

  const { status }: { status: Schemas['ClusterStatus'] } = $props()
  const backup = $derived(status.last_backup)
</script>

{#if status.retention_warning}<Note>{advice(status.retention_warning)}</Note>{/if}
{#if status.address_problem}<Note>{advice(status.address_problem)}</Note>{/if}
{#if status.webhooks_set_aside || status.webhooks_disabled || status.webhooks_failing}
  <Note>{t('safety.webhooks')}</Note>
{/if}
{#if !backup}
  <Note>{t('safety.backup_none')}</Note>
{:else if backup.age_s > maxBackupAge}
  <Note>{t('safety.backup_old', { at: moment(backup.taken_at) })}</Note>
{:else}
  <p>{t('safety.backup', { at: moment(backup.taken_at) })}</p>
{/if}
{#if status.key_files_warning}<Note>{t('safety.keys')}</Note>{/if}
