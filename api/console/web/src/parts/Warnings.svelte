<script lang="ts">
  import type { Schemas } from '../api'
  import { t } from '../words.svelte'

  type Warned = Pick<Schemas['Candidate'], 'warnings' | 'caveats' | 'contact'>
  // What the officer must know before approaching a candidate, and whom to call. The label says which candidate it is.
  // now is the entry as the node has it now, which counts before the lead.
  let { candidate, now, label = '' }: { candidate?: Warned; now?: Schemas['EntryNow']; label?: string } = $props()
  const entry = $derived(now?.action || now?.may_have_expired ? now : candidate)
  const warnings = $derived([...(entry?.warnings ?? []).map((w) => t(`card.warning.${w}`)), ...(entry?.caveats ?? [])])
</script>

{#if warnings.length || entry?.contact}
  <div class="warnings">
    {#if warnings.length}<p class="danger">{label}<span aria-hidden="true">▲</span> {warnings.join(' · ')}</p>{/if}
    {#if entry?.contact}<p>{warnings.length ? '' : label}{t('card.contact', { contact: '' })}<bdi>{entry.contact}</bdi></p>{/if}
  </div>
{/if}
