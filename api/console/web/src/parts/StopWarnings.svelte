<script lang="ts">
  import { readFacts } from '../facts'
  import { referrals } from '../referrals.svelte'
  import { isDismissal, listSameStop, type Standing } from '../standing'
  import { t } from '../words.svelte'

  // The warnings of all of a traveller's leads, and whom to call. records are those that the screen knows in full.
  let { record, records = referrals.items, brief = false }: { record: Standing; records?: Standing[]; brief?: boolean } = $props()
  const others = $derived(listSameStop(record, records).filter((other) => other.id !== record.id && !isDismissal(other.status)))
  const facts = $derived([record, ...others].map(readFacts))
  const dangers = $derived([...facts, ...(record.stop?.leads ?? [])].flatMap((lead) => lead?.warnings ?? []))
  const warnings = $derived([...new Set([
    ...dangers.map((danger) => t(`card.warning.${danger}`)),
    ...others.flatMap(({ document }) => (document && !document.withdrawn ? t(`referred.${document.status ?? 'unknown'}`) : [])),
    ...facts.flatMap((now) => now?.caveats ?? []),
  ])])
  // The order to call the owner names the contact itself.
  const contact = $derived(!brief && record.instruction?.order !== 'call_owner' && facts[0]?.contact)
</script>

{#if warnings.length || contact}
  <div class="warnings">
    {#if warnings.length}<p class="danger"><span aria-hidden="true">▲</span> {warnings.join(' · ')}</p>{/if}
    {#if contact}<p>{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
  </div>
{/if}
