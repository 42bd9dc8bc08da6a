<!-- What people must still do about stolen machines. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../office/words'
  import Stolen from './Stolen.svelte'

  let { thefts = [], changed }: { thefts?: Schemas['Theft'][]; changed: () => unknown } = $props()
  const codes = [
    'under_way', 'member_away', 'offline_signature', 'partner_keys', 'post_keys', 'authority', 'passwords', 'webhooks', 'since',
    'records', 'newcomers', 'other_posts', 'other_secrets', 'post_accounts', 'notify', 'close', 'backup', 'withdrawn', 'changed',
    'staff_reset',
  ] as const

  function describeTask({ code, subject = '', detail }: Schemas['TheftTask']): string {
    const known = codes.find((one) => one === code)
    return known ? t(`theft.${known}`, { subject }) : detail
  }
</script>

{#each thefts as theft (theft.incident)}
  <section class="panel first" aria-labelledby={theft.incident} style:overflow-wrap="anywhere">
    <h2 id={theft.incident}><span aria-hidden="true">▲</span> {t('theft.title', { name: theft.machine })}</h2>
    {#if theft.posts}<p>{t('theft.posts', { subject: theft.posts.join(', ') })}</p>{/if}
    {#if theft.revoked_keys}<p>{t('theft.revoked', { subject: theft.revoked_keys.join(', ') })}</p>{/if}
    {#if theft.disabled_accounts}<p>{t('theft.disabled', { subject: theft.disabled_accounts.join(', ') })}</p>{/if}
    <ol>
      {#each theft.tasks as task, i (i)}
        <li>
          {describeTask(task)}
          {#if task.code === 'since'}<Stolen name={theft.machine} machine={theft.incident} kind="since" {changed} />{/if}
        </li>
      {/each}
    </ol>
  </section>
{/each}
