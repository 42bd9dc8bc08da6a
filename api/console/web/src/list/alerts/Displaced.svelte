<!-- What partners' entries cost the country's own. -->
<script lang="ts">
  import { moment, t } from '../../office/kit'
  import type { Counts } from './counts'
  import ToComplete from './ToComplete.svelte'

  let { counts }: { counts?: Counts } = $props()
</script>

{#if counts}
  <ToComplete filter="displaced" n={counts.displaced} />
  <p class="hint">
    {counts.displaced ? '' : t('alerts.none.displaced')}
    {t('alerts.counted', { at: moment(counts.counted_at) })}
    {t('alerts.partners.later')}
  </p>
{/if}
