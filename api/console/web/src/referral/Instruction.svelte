<script lang="ts">
  import { t } from '../lib/words.svelte'
  import { readFacts } from './facts'
  import { nameSubject, wordInstruction } from './instruction'
  import { readStage, type Stage, type Standing } from './standing'

  // What to do about a record, and on which entry. With the tag h1 it heads the screen.
  // ticket is off where the traveller stands above with his.
  type Props = { record: Standing; stage?: Stage; tag?: 'h1' | 'h3' | 'p'; name?: string; ticket?: boolean }
  let { record, stage = readStage(record), tag = 'p', name = nameSubject(record), ticket = true }: Props = $props()
  const { heading, text } = $derived(wordInstruction(record, stage))
  const facts = $derived(readFacts(record))
  const contact = $derived(stage === 'call_owner' && (facts?.contact || facts?.owner))
  const isMain = $derived(tag === 'h1')
</script>

<div class="instruction">
  {#if ticket && record.stop}<p class="ticket">№ {record.stop.ticket}</p>{/if}
  <svelte:element this={tag} class="title" id={isMain ? 'lead-title' : undefined} tabindex="-1">{heading}</svelte:element>
  <p class="order" id={isMain ? 'instruction' : undefined}>{text}</p>
  {#if name}<small>{name}</small>{/if}
  {#if contact}<p class="whom">{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
</div>
