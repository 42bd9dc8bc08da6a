<script lang="ts">
  import { session } from '../account/session.svelte'
  import { t } from '../lib/words.svelte'
  import { readWhy, usualReason, why } from './request.svelte'

  const { purpose, reason } = $derived(readWhy())
  const most = ['border_check', 'second_line_check', 'investigation', 'test'] as const
  const purposes = $derived(session.me?.role === 'officer' ? most.filter((p) => p === 'border_check' || p === 'test' || p === session.me?.usual_purpose) : most)
</script>

<details>
  <summary><span>{t('reason')}</span> <span class="now">{t(`why.purpose.${purpose}`)} · {reason}</span></summary>
  <div class="field">
    <label for="purpose">{t('why.purpose')}</label>
    <select id="purpose" bind:value={() => purpose, (p) => (why.purpose = p)}>
      {#each purposes as p (p)}<option value={p}>{t(`why.purpose.${p}`)}</option>{/each}
    </select>
  </div>
  <div class="field">
    <label for="reason">{t('why.reason')}</label>
    <input id="reason" bind:value={why.reason} placeholder={usualReason()} maxlength="500" autocomplete="off"
      aria-describedby="reason-more" />
    <p class="hint" id="reason-more">{t('why.reason.hint')}</p>
  </div>
</details>
