<script lang="ts">
  import { session } from '../session.svelte'
  import { t } from '../words.svelte'
</script>

<dialog class="question" aria-labelledby="leave-title" onclose={() => (session.asksToLeave = false)}
  {@attach (element) => element.showModal()}>
  <h2 id="leave-title">{t('loss.lead')}</h2>
  <p>{t('loss.skipped')}</p>
  <button type="button" class="main" onclick={() => (session.asksToLeave = false)}>{t('loss.back')}</button>
  <button type="button" onclick={() => session.leave(true)}>{t('loss.next')}</button>
</dialog>
