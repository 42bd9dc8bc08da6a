<!-- One card for each listed person of a lead. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import Candidate from './Candidate.svelte'
  import { groupByPerson } from './outcome'
  import type { VerdictForm } from './verdict.svelte'

  type Props = {
    candidates: Schemas['Candidate'][]
    forms: Record<string, VerdictForm>
    truncated?: boolean
    probe?: string
    receipt?: string
  }
  let { candidates, forms, truncated, probe, receipt }: Props = $props()
  const persons = $derived(groupByPerson(candidates))
</script>

{#if candidates.length}
  <ol class="cards">
    {#each persons as [candidate, ...linked], i (candidate.entry_id)}
      <li><Candidate {candidate} {linked} rank={i + 1} {forms} {probe} {receipt} isAlone={persons.length === 1} hasBanner /></li>
    {/each}
  </ol>
  {#if truncated}<p>{t('lead.more')}</p>{/if}
  <p class="compared">{t('lead.notice')}</p>
{/if}
