<script lang="ts">
  import { Phone } from 'lucide'
  import DangerTags from '../lead/DangerTags.svelte'
  import { advice, t } from '../lib/words.svelte'
  import { Line, type Schemas } from '../shell/kit'
  import { readFacts } from './facts'
  import type { Standing } from './standing'

  // The warnings of all of a traveller's leads, and whom to call.
  let { record, brief = false, ofPapers = [] }: { record: Standing; brief?: boolean; ofPapers?: Schemas['StopWarning'][] } = $props()
  const now = $derived(readFacts(record))
  // A specimen is no danger, and is marked beside the traveller's name. An earlier arrest or clearance has a line of its own.
  const isNote = ({ kind }: Schemas['StopWarning']) => kind === 'already_arrested' || kind === 'cleared_document'
  const given = $derived(record.view?.warnings?.filter((one) => one.kind !== 'specimen' && !isNote(one)) ?? [])
  const notes = $derived(record.view?.warnings?.filter(isNote) ?? [])
  // An edge post whose home runs release 1.0.0 has no record, and so no view.
  const warnings = $derived(record.view ? [...new Set([...given, ...ofPapers].map(({ text }) => advice(text)))]
    : [...(now?.warnings ?? []).map((danger) => t(`card.warning.${danger}`)), ...(now?.caveats ?? [])])
  // The order to call the owner names the contact itself.
  const contact = $derived(!brief && record.instruction?.order !== 'call_owner' && now?.contact)
</script>

<DangerTags dangers={warnings} />
{#each notes as { text }, i (i)}<Line tone="warn">{advice(text)}</Line>{/each}
{#if contact}<Line icon={Phone}>{t('card.contact', { contact: '' })}<b><bdi>{contact}</bdi></b></Line>{/if}
