<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { readEnding, readFacts } from '../referral/facts'
  import type { Standing } from '../referral/standing'
  import { advice, t } from '../lib/words.svelte'

  type Warned = Pick<Schemas['Candidate'], 'warnings' | 'caveats' | 'contact' | 'arrest'> & { evidence?: Schemas['Evidence'][] }
  type Warrant = { candidate?: Warned; record?: Standing }

  // What the officer must know before approaching a person, from all his warrants, and whom to call. The label says which person it is.
  // part shows the dangers or the rest alone, on a screen that has them in two places.
  let { warrants, label = '', part }: { warrants: Warrant[]; label?: string; part?: 'dangers' | 'rest' } = $props()

  // The entry as the record's node has it now counts before the lead.
  const readEntry = ({ candidate, record }: Warrant) => (readFacts(record)?.owner ? readFacts(record) : candidate)

  function listDangers(warrant: Warrant): string[] {
    const { warnings = [], caveats = [] } = readEntry(warrant) ?? {}
    const isStolen = warrant.candidate?.evidence?.some((e) => e.side === 'for' && ['lost', 'stolen'].includes(e.params?.status ?? ''))
    return [...warnings.map((danger) => t(`card.warning.${danger}`)), isStolen ? t('card.stolen') : '', ...caveats]
  }

  /** Gathers each text once, unless the screen shows another part. */
  function gather(of: typeof part, read: (warrant: Warrant) => string | string[] | false | undefined): string {
    return part && part !== of ? '' : [...new Set(warrants.flatMap(read))].filter(Boolean).join(' · ')
  }

  const dangers = $derived(gather('dangers', listDangers))
  // The order to call the owner names the contact itself.
  const contact = $derived(gather('rest', (one) => one.record?.instruction?.order !== 'call_owner' && readEntry(one)?.contact))
  const arrest = $derived(gather('rest', (one) => one.candidate?.arrest && !readEnding(one.record) && advice(one.candidate.arrest.notice)))
</script>

{#if dangers || contact}
  <div class="warnings">
    {#if dangers}<p class="danger">{label}<span aria-hidden="true">▲</span> {dangers}</p>{/if}
    {#if contact}<p>{dangers ? '' : label}{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
  </div>
{/if}
{#if arrest}<p class="problem entry-note">{label}<span aria-hidden="true">▲</span> {arrest}</p>{/if}
