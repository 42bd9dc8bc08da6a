<script lang="ts">
  import { Phone } from 'lucide'
  import DangerTags from '../lead/DangerTags.svelte'
  import { advice, t } from '../lib/words.svelte'
  import { Line } from '../shell/kit'
  import { listDangers, listNotes } from '../stop/warnings'
  import { readFacts } from './facts'
  import type { Standing } from './standing'

  // The warnings of all of a traveller's leads, and whom to call.
  let { record, brief = false }: { record: Standing; brief?: boolean } = $props()
  // The order to call the owner names the contact itself.
  const contact = $derived(!brief && record.instruction?.order !== 'call_owner' && readFacts(record)?.contact)
</script>

<DangerTags dangers={listDangers(record)} />
{#each listNotes(record) as { text }, i (i)}<Line tone="warn">{advice(text)}</Line>{/each}
{#if contact}<Line icon={Phone}>{t('card.contact', { contact: '' })}<b><bdi>{contact}</bdi></b></Line>{/if}
