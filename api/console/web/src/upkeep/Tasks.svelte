<!-- What people must still do after a theft, a restore, a snapshot or a recovery. With a name, only what concerns that post. -->
<script lang="ts">
  import { Act, answer, api, Card, Icon, type Schemas, session, t, to } from '../office/kit'
  import { translate } from './problems'
  import Stolen from './Stolen.svelte'

  type Task = Schemas['TheftTask']
  let { status, name, changed }: { status: Schemas['ClusterStatus']; name?: string; changed: () => unknown } = $props()
  const recovery = $derived(status.recovery_tasks?.filter((task) => !name || task.subject === name))
  const seenAtPartners = ['differences', 'confirm', 'partner_held']

  /** Returns the button of a task and what it confirms, or nothing for a task that has none. */
  function findConfirmation({ code, subject = '' }: Task) {
    if (code === 'access') return { label: t('recovery.go.access'), body: { access: true } }
    if (code === 'post_unconfirmed') return { label: t('recovery.go.post', { subject }), body: { post: subject } }
    if (code === 'clearances' || code === 'clearances_early') return { label: t('recovery.go.clearances'), body: { clearances: true } }
    return code === 'confirm' ? { label: t('recovery.go'), body: {} } : undefined
  }
</script>

{#snippet list(tasks: Task[], theft?: Schemas['Theft'])}
  <ul class="rows">
    {#each tasks as task, i (task.code + (task.subject ?? i))}
      {const text = $derived(translate(`${theft ? 'theft' : 'recovery'}.${task.code}`, { subject: task.subject ?? '' }) ?? task.detail)}
      {const confirmation = $derived(findConfirmation(task))}
      <li data-tone="warn">
        <div><Icon /><span>{text}</span></div>
        {#if session.may('cluster.manage')}
          {#if theft && task.code === 'since'}<Stolen name={theft.machine} machine={theft.incident} kind="since" {changed} />{/if}
          {#if task.code === 'access'}<a href={to('accounts')}>{t('nav.accounts')}</a>{/if}
          {#if seenAtPartners.includes(task.code)}<a href={to('partners', 'restore')}>{t('recovery.see')}</a>{/if}
          {#if confirmation}
            <Act {...confirmation} help={text} asksReason done={changed} send={({ header, reason, signal }) =>
              answer(api.POST('/v1/cluster/confirmations', { params: { header }, body: { ...confirmation.body, reason }, signal }))} />
          {/if}
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

{#each status.thefts?.filter((theft) => !name || theft.machine === name) ?? [] as theft (theft.incident)}
  <Card title={t('theft.title', { name: theft.machine })}>
    {#if theft.posts}<p>{t('theft.posts', { subject: theft.posts.join(', ') })}</p>{/if}
    {#if theft.revoked_keys}<p>{t('theft.revoked', { subject: theft.revoked_keys.join(', ') })}</p>{/if}
    {#if theft.disabled_accounts}<p>{t('theft.disabled', { subject: theft.disabled_accounts.join(', ') })}</p>{/if}
    {@render list(theft.tasks, theft)}
  </Card>
{/each}
{#if recovery?.length}<Card title={t('recovery.title')}>{@render list(recovery)}</Card>{/if}
