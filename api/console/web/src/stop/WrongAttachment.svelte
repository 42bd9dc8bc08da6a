<!-- Marks a photo or data as those of another traveller. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, attachment }: { one: Opened; attachment: Schemas['Attachment'] } = $props()
  let isOpen = $state(false)

  async function markError(part: Schemas['CorrectionInput']['in_error']) {
    const isSaved = await one.correction.save(one.id, {}, { in_error: part, corrected_at: attachment.corrected_at })
    // After a timeout the node may have taken the request, so the traveller is read again either way.
    if (!isSaved) one.correction.saves++
    isOpen = !isSaved
    await one.read()
  }
</script>

{#if attachment.original_in_error}<p class="mark">{t('wrong.marked')}</p>{/if}
<details bind:open={isOpen}>
  <summary>{t('wrong.title')}</summary>
  <p>{t('wrong.help')}</p>
  {#if attachment.corrected_at}<button type="button" onclick={() => markError('correction')}>{t('wrong.correction')}</button>{/if}
  {#if !attachment.original_in_error}<button type="button" onclick={() => markError('original')}>{t('wrong.original')}</button>{/if}
</details>

<style>
  button { margin-bottom: .5rem; }
</style>
