<!-- How far this node's second encoder has got with the stored photos. -->
<script lang="ts">
  import { Act, answer, api, number, type Schemas, session, t } from '../../office/kit'
  import Facts from '../Facts.svelte'

  let { progress, changed }: { progress: Schemas['Reencoding']; changed: () => Promise<void> } = $props()
  const counts = ['pending', 'no_photo', 'missing', 'failed', 'other_encoder'] as const
  const label = $derived(t('stored.progress', { done: progress.done, total: progress.total }))
  const leftAlone = $derived(progress.state === 'on_request' || progress.missing + progress.failed + progress.other_encoder > 0)
</script>

<p>{t(`stored.state.${progress.state}`)} {label}</p>
{#if progress.pending}<progress aria-label={label} value={progress.total - progress.pending} max={progress.total}></progress>{/if}
{#if progress.done < progress.total}
  <Facts of={counts.map((count) => [t(`stored.count.${count}`), progress[count] > 0 && number(progress[count])])} />
{/if}
{#if leftAlone && session.may('cluster.manage')}
  <div class="does">
    <Act label={t('stored.all')} help={t('stored.all.help')} asksReason done={changed}
      send={({ reason, signal }) => answer(api.POST('/v1/faces/reencoding', { body: { reason }, signal }))} />
  </div>
{/if}
