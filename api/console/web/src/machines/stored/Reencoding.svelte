<script lang="ts">
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import Ask from '../../office/parts/Ask.svelte'
  import { Sending } from '../../office/send.svelte'
  import { number, t } from '../../office/words'

  /** How far this node's second encoder has got with the stored photos. */
  let { progress, changed }: { progress: Schemas['Reencoding']; changed: () => Promise<void> } = $props()
  const counts = ['pending', 'no_photo', 'missing', 'failed', 'other_encoder'] as const
  const sending = new Sending()
  let asking = $state(false)
  const label = $derived(t('stored.progress', { done: progress.done, total: progress.total }))
  const leftAlone = $derived(progress.state === 'on_request' || progress.missing + progress.failed + progress.other_encoder > 0)

  async function request(reason: string) {
    const body = { reason }
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/faces/reencoding', { body, signal })))
    if (got) void changed()
    return !!got
  }
</script>

<p>{t(`stored.state.${progress.state}`)} {label}</p>
{#if progress.pending}<progress aria-label={label} value={progress.total - progress.pending} max={progress.total}></progress>{/if}
{#if progress.done < progress.total}
  <dl class="told">
    {#each counts.filter((count) => progress[count]) as count (count)}
      <dt>{t(`stored.count.${count}`)}</dt>
      <dd>{number(progress[count])}</dd>
    {/each}
  </dl>
{/if}
{#if leftAlone && session.may('cluster.manage')}
  <p><button type="button" onclick={() => (asking = true)}>{t('stored.all')}</button></p>
{/if}
{#if asking}
  <Ask title={t('stored.all')} go={t('stored.all')} {sending} submit={request} close={() => (asking = false)} reason={t('reason')}>
    <p>{t('stored.all.help')}</p>
  </Ask>
{/if}
