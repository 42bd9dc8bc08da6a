<script lang="ts">
  import type { Schemas } from '../api'
  import type { VerdictForm } from '../verdict.svelte'
  import { colon, t } from '../words.svelte'
  import Warnings from './Warnings.svelte'

  // The dangers of all who pass the threshold. Their cards may begin below the first screen, and these must not.
  let { candidates, forms }: { candidates: Schemas['Candidate'][]; forms: Record<string, VerdictForm> } = $props()
</script>

{#each candidates as candidate (candidate.entry_id)}
  {@const form = forms[candidate.entry_id]}
  {@const label = candidates.length > 1 ? t('card.rank', { n: candidate.rank }) + colon() : ''}
  {#if candidate.threshold !== 'below' && form?.status !== 'not_same_person'}
    <Warnings {candidate} record={form?.record} {label} part="dangers" />
  {/if}
{/each}
