<script lang="ts">
  import type { Schemas } from '../api'
  import { readEnding, readFacts } from '../facts'
  import type { Standing } from '../standing'
  import { advice, t } from '../words.svelte'

  type Warned = Pick<Schemas['Candidate'], 'warnings' | 'caveats' | 'contact' | 'arrest'> & { evidence?: Schemas['Evidence'][] }
  // What the officer must know before approaching a candidate, and whom to call. The label says which candidate it is.
  // The entry as the record's node has it now counts before the lead.
  // part shows the dangers or the rest alone, on a screen that has them in two places.
  type Props = { candidate?: Warned; record?: Standing; label?: string; part?: 'dangers' | 'rest' }
  let { candidate, record, label = '', part }: Props = $props()
  const now = $derived(readFacts(record))
  const entry = $derived(now?.owner ? now : candidate)
  // The order to call the owner names the contact itself.
  const contact = $derived(part !== 'dangers' && record?.instruction?.order !== 'call_owner' && entry?.contact)
  const isStolen = $derived(candidate?.evidence?.some((e) => e.side === 'for' && ['lost', 'stolen'].includes(e.params?.status ?? '')))
  const dangers = $derived((entry?.warnings ?? []).map((w) => t(`card.warning.${w}`)))
  const warnings = $derived(part === 'rest' ? [] : [...dangers, ...(isStolen ? [t('card.stolen')] : []), ...(entry?.caveats ?? [])])
</script>

{#if warnings.length || contact}
  <div class="warnings">
    {#if warnings.length}<p class="danger">{label}<span aria-hidden="true">▲</span> {warnings.join(' · ')}</p>{/if}
    {#if contact}<p>{warnings.length ? '' : label}{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
  </div>
{/if}
{#if part !== 'dangers' && candidate?.arrest && !readEnding(record)}
  <p class="problem entry-note">{label}<span aria-hidden="true">▲</span> {advice(candidate.arrest.notice)}</p>
{/if}
