<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { advice, moment } from '../../lib/words.svelte'
  import { maxBackupAge } from './limits'
  import { t } from './words'

  const { status }: { status: Schemas['ClusterStatus'] } = $props()
  const backup = $derived(status.last_backup)
</script>

{#if status.retention_warning}<p class="problem">▲ {advice(status.retention_warning)}</p>{/if}
{#if status.address_problem}<p class="problem">▲ {advice(status.address_problem)}</p>{/if}
{#if status.webhooks_set_aside || status.webhooks_disabled || status.webhooks_failing}
  <p class="problem">▲ {t('safety.webhooks')}</p>
{/if}
{#if !backup}
  <p class="problem">▲ {t('safety.backup_none')}</p>
{:else if backup.age_s > maxBackupAge}
  <p class="problem">▲ {t('safety.backup_old', { at: moment(backup.taken_at) })}</p>
{:else}
  <p>{t('safety.backup', { at: moment(backup.taken_at) })}</p>
{/if}
{#if status.key_files_warning}<p class="problem">▲ {t('safety.keys')}</p>{/if}
