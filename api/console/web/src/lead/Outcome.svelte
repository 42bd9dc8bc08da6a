<script lang="ts">
  import { onMount } from 'svelte'
  import type { Schemas } from '../lib/api'
  import { findPhotoCue, groupByPerson, listPassing, readOutcome } from './outcome'
  import { chooseRequest } from '../desk/question'
  import { session } from '../account/session.svelte'
  import { advice, t, word } from '../lib/words.svelte'

  // The outcome and what to do about it. Each has its own words, icon and colour.
  type Props = { lead: Schemas['Lead']; failedPhotos?: number; isFaceUnchecked?: boolean; needsRetake?: boolean; ticket?: string }
  let { lead, failedPhotos = 0, isFaceUnchecked = false, needsRetake = false, ticket }: Props = $props()
  const outcome = $derived(readOutcome(lead, isFaceUnchecked))
  const icons = {
    none: 'M3 12h18M14 5l7 7-7 7',
    need_more: 'M3 3h18v15H9l-6 4zM9.500 8.500a2.500 2.500 0 1 1 2.500 2.500v1M12 15v.010',
    unsettled: 'M4 8a3 3 0 1 0 6 0 3 3 0 1 0-6 0M14 8a3 3 0 1 0 6 0 3 3 0 1 0-6 0M2 20a5 5 0 0 1 10 0 5 5 0 0 1 10 0',
    not_checked: 'M2 12a10 10 0 1 0 20 0 10 10 0 1 0-20 0M8 12h.010M12 12h.010M16 12h.010',
    poor_photo: 'M3 8h4l2-3h6l2 3h4v11H3zM9 13a3 3 0 1 0 6 0 3 3 0 1 0-6 0',
    refer: 'M12 2 1 21h22zM12 9v5M12 17.500v.010',
    document: 'M5 2h14v20H5zM9 7l6 6M15 7l-6 6M9 18h6',
  }
  const heading = $derived.by(() => {
    if (outcome === 'need_more') return t('lead.title.more')
    const n = groupByPerson(listPassing(lead)).length
    return outcome === 'none' || outcome === 'refer' ? t('lead.title', { n }) : t(`lead.title.${outcome}`)
  })
  const instruction = $derived.by(() => {
    if (lead.outcome === 'refer' && session.may('verdicts.decide')) return t('lead.do.yourself')
    const request = outcome === 'need_more' && chooseRequest(lead, failedPhotos)
    if (needsRetake || request === 'photo.again') {
      const cue = findPhotoCue(lead)
      if (cue?.code.startsWith('photo_')) return word('cue', cue.code, cue.reason)
      return t(cue ? 'ask.photo.again' : 'ask.photo')
    }
    return t(request ? `ask.${request}` : `lead.do.${outcome}`)
  })
  let title: HTMLElement

  onMount(() => {
    scrollTo({ top: 0 })
    title.focus({ preventScroll: true })
  })
</script>

<div class="outcome {outcome}">
  <svg viewBox="0 0 24 24" aria-hidden="true"><path d={icons[outcome]} /></svg>
  <div>
    <h1 id="lead-title" tabindex="-1" aria-describedby="searched instruction" bind:this={title}>{heading}</h1>
    {#if ticket}<p class="sent" role="status"><span aria-hidden="true">✓</span> {t('lead.sent')} <b>№ {ticket}</b></p>{/if}
    <p id="instruction">{instruction}</p>
    {#if outcome === 'need_more'}<p class="aside">{t('ask.routine')}</p>{/if}
    {#if outcome === 'unsettled' || outcome === 'not_checked'}<p class="aside">{t(`lead.why.${outcome}`)}</p>{/if}
    {#if needsRetake}<p class="aside">{t('ask.routine')}</p>{/if}
    {#if lead.outcome === 'none' && lead.cleared}<p class="aside">{advice(lead.cleared.advice)}</p>{/if}
  </div>
</div>
