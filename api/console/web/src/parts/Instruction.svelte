<script lang="ts">
  import { readFacts } from '../facts'
  import { nameSubject, wordInstruction } from '../instruction'
  import { readStage, type Stage, type Standing } from '../standing'
  import { t } from '../words.svelte'

  // What to do about a record, and about whom. With the tag h1 it heads the screen.
  type Props = { record: Standing; stage?: Stage; tag?: 'h1' | 'h3' | 'p'; name?: string }
  let { record, stage = readStage(record), tag = 'p', name = nameSubject(record) }: Props = $props()
  const { heading, text } = $derived(wordInstruction(record, stage))
  const facts = $derived(readFacts(record))
  const contact = $derived(stage === 'call_owner' && (facts?.contact || facts?.owner))
  const isMain = $derived(tag === 'h1')
</script>

<div class="instruction">
  <svelte:element this={tag} class="title" id={isMain ? 'lead-title' : undefined} tabindex="-1">{heading}</svelte:element>
  {#if record.stop}<p class="ticket">№ {record.stop.ticket}</p>{/if}
  {#if name}<p class="whom"><bdi>{name}</bdi></p>{/if}
  {#if contact}<p class="whom">{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
  <p class="order" id={isMain ? 'instruction' : undefined}>{text}</p>
</div>
