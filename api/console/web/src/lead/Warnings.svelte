<script lang="ts">
  import { Phone } from 'lucide'
  import type { Schemas } from '../lib/api'
  import { advice, t } from '../lib/words.svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import type { Standing } from '../referral/standing'
  import Line from '../ui/Line.svelte'
  import DangerTags from './DangerTags.svelte'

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
  function gather(of: typeof part, read: (warrant: Warrant) => string | string[] | false | undefined): string[] {
    return part && part !== of ? [] : [...new Set(warrants.flatMap(read))].filter((text): text is string => !!text)
  }

  const dangers = $derived(gather('dangers', listDangers))
  // The order to call the owner names the contact itself.
  const contacts = $derived(gather('rest', (one) => one.record?.instruction?.order !== 'call_owner' && readEntry(one)?.contact))
  const arrests = $derived(gather('rest', (one) => one.candidate?.arrest && !readEnding(one.record) && advice(one.candidate.arrest.notice)))
</script>

<DangerTags {dangers} {label} />
{#each arrests as arrest (arrest)}<Line tone="warn">{arrest}</Line>{/each}
{#if contacts.length}<Line icon={Phone}>{t('card.contact', { contact: '' })}<b><bdi>{contacts.join(' · ')}</bdi></b></Line>{/if}
