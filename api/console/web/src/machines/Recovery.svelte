<!-- What people must still do after a restore, a snapshot or a recovery. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'

  type Task = Schemas['TheftTask']
  let { tasks = [], changed }: { tasks?: Task[]; changed: () => unknown } = $props()
  const codes = [
    'went_back', 'accounts', 'keys', 'partners', 'confirm', 'post_unconfirmed', 'post_silent', 'post_quarantine', 'partner_silent',
    'partner_held', 'unsigned', 'differences', 'clearances', 'clearances_early',
  ] as const
  const sending = new Sending()
  let confirming = $state<Task | null>(null)
  let reason = $state('')

  function describeTask({ code, subject = '', detail }: Task): string {
    const known = codes.find((one) => one === code)
    return known ? t(`recovery.${known}`, { subject }) : detail
  }

  /** Returns what a task asks to confirm, or nothing for a task that has no button. */
  function findConfirmation({ code, subject }: Task): Omit<Schemas['RestoreConfirmation'], 'reason'> | undefined {
    if (code === 'post_unconfirmed') return { post: subject }
    if (code === 'clearances' || code === 'clearances_early') return { clearances: true }
    return code === 'confirm' ? {} : undefined
  }

  async function confirmTask() {
    const body = { ...(confirming && findConfirmation(confirming)), reason }
    const got = await sending.run(body, (key, signal) =>
      answer(api.POST('/v1/cluster/confirmations', { params: { header: { 'Idempotency-Key': key } }, body, signal })),
    )
    if (got) void changed()
    return !!got
  }
</script>

{#if tasks.length}
  <section class="panel first" aria-labelledby="recovery" style:overflow-wrap="anywhere">
    <h2 id="recovery"><span aria-hidden="true">▲</span> {t('recovery.title')}</h2>
    <ol>
      {#each tasks as task, i (i)}
        {@const confirmation = findConfirmation(task)}
        <li>
          {describeTask(task)}
          {#if task.code === 'differences' || task.code === 'confirm'}<a href={to('partners')}>{t('recovery.see')}</a>{/if}
          {#if confirmation}
            <button type="button" onclick={() => (confirming = task)}>{t('recovery.go')} {confirmation.post}</button>
          {/if}
        </li>
      {/each}
    </ol>
  </section>
{/if}
{#if confirming}
  <Ask title={t('recovery.go')} go={t('recovery.go')} {sending} submit={confirmTask} close={() => (confirming = null)}>
    <p>{describeTask(confirming)}</p>
    <Input label={t('reason')} at="/reason" bind:value={reason} />
  </Ask>
{/if}
