<!-- What the list can catch. The table is folded, and what its owner should act on is not. -->
<script lang="ts">
  import { moment } from '../../lib/words.svelte'
  import { t } from '../../office/words'
  import Note from '../../ui/Note.svelte'
  import type { Counts } from './counts'
  import Tallies from './Tallies.svelte'
  import ToComplete from './ToComplete.svelte'

  let { counts }: { counts?: Counts } = $props()
  let open = $state(false)
</script>

{#if counts}
  <ToComplete filter="indistinct" n={counts.own.with_document + counts.own.never} />
  <ToComplete filter="displaced" n={counts.displaced} />
  {#if counts.floor_over_budget}
    <Note>{t('alerts.over_budget', { n: Math.round(1 / counts.floor_over_budget) })}</Note>
  {/if}
  <details bind:open>
    <summary>{t('alerts.title')}</summary>
    {#if open}
      <Tallies label={t('alerts.title')} {counts} />
      <p class="hint">{t('alerts.counted', { at: moment(counts.counted_at) })}</p>
    {/if}
  </details>
{/if}
