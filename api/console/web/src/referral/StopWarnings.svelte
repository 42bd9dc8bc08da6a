<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { readFacts } from './facts'
  import type { Standing } from './standing'
  import { advice, t } from '../lib/words.svelte'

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

{#if warnings.length || contact}
  <div class="warnings">
    {#if warnings.length}<p class="danger"><span aria-hidden="true">▲</span> {warnings.join(' · ')}</p>{/if}
    {#if contact}<p>{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
  </div>
{/if}
{#each notes as { text }, i (i)}<p class="problem entry-note"><span aria-hidden="true">▲</span> {advice(text)}</p>{/each}
