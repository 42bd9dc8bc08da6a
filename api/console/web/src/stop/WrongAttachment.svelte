<!-- Marks a photo or data as those of another traveller. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import Actions from '../ui/Actions.svelte'
  import Act from './Act.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, attachment }: { one: Opened; attachment: Schemas['Attachment'] } = $props()

  async function markError(part: Schemas['CorrectionInput']['in_error']) {
    const shown = one // This component is gone once the error is marked.
    const isSaved = await shown.correction.save(shown.id, {}, { in_error: part, corrected_at: attachment.corrected_at })
    // After a timeout the node may have taken the request, so the traveller is read again either way.
    if (isSaved) shown.closeActs()
    else shown.correction.saves++
    await shown.read()
  }
</script>

<Act title={t('wrong.title')} problem={one.correction.problem} cancel={() => one.closeActs()}>
  <p>{t('wrong.help')}</p>
  <Actions>
    {#if attachment.corrected_at}<button type="button" onclick={() => markError('correction')}>{t('wrong.correction')}</button>{/if}
    {#if !attachment.original_in_error}<button type="button" onclick={() => markError('original')}>{t('wrong.original')}</button>{/if}
  </Actions>
</Act>
