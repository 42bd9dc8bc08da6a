<!-- One card for each listed person of a lead. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { groupByPerson } from './outcome'
  import type { VerdictForm } from './verdict.svelte'
  import { t } from '../lib/words.svelte'
  import Candidate from './Candidate.svelte'

  type Props = {
    candidates: Schemas['Candidate'][]
    forms: Record<string, VerdictForm>
    truncated?: boolean
    probe?: string
    receipt?: string
  }
  let { candidates, forms, truncated, probe, receipt }: Props = $props()
</script>

{#if candidates.length}
  <ol class="cards">
    {#each groupByPerson(candidates) as [candidate, ...linked], i (candidate.entry_id)}
      <li><Candidate {candidate} {linked} rank={i + 1} {forms} {probe} {receipt} folded /></li>
    {/each}
  </ol>
  {#if truncated}<p>{t('lead.more')}</p>{/if}
  <p>{t('lead.notice')}</p>
{/if}
