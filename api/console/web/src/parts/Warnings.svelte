<script lang="ts">
  import type { Schemas } from '../api'
  import { t } from '../words.svelte'

  // What the officer must know before approaching a candidate, and whom to call. The label says which candidate it is.
  let { candidate, label = '' }: { candidate: Schemas['Candidate']; label?: string } = $props()
  const warnings = $derived([...(candidate.warnings ?? []).map((w) => t(`card.warning.${w}`)), ...(candidate.caveats ?? [])])
</script>

{#if warnings.length || candidate.contact}
  <div class="warnings">
    {#if warnings.length}<p class="danger">{label}<span aria-hidden="true">▲</span> {warnings.join(' · ')}</p>{/if}
    {#if candidate.contact}<p>{warnings.length ? '' : label}{t('card.contact', { contact: '' })}<bdi>{candidate.contact}</bdi></p>{/if}
  </div>
{/if}
