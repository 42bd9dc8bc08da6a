<script lang="ts">
  import { session } from '../account/session.svelte'
  import { t } from '../lib/words.svelte'

  const skips = session.hasUntreatedLead()
  const open = $derived(session.countOpenReferrals())
</script>

<dialog class="question" aria-labelledby="leave-title" onclose={() => (session.asksToLeave = false)}
  {@attach (element) => element.showModal()}>
  <h2 id="leave-title">{t(skips ? 'loss.lead' : 'leave.title')}</h2>
  {#if skips}<p>{t('loss.skipped')}</p>{/if}
  {#if session.describeOpenWork()}<p>{session.describeOpenWork()}.</p>{/if}
  {#if open}<p>{t('leave.open', { n: open })}</p>{/if}
  {#if session.unsent}<p>{t('status.unsent', { n: session.unsent })}. {t('leave.unsent')}</p>{/if}
  <button type="button" class="main" onclick={() => (session.asksToLeave = false)}>{t('loss.back')}</button>
  <button type="button" onclick={() => session.leave(true)}>{t(skips ? 'loss.next' : 'menu.leave')}</button>
</dialog>
