<script lang="ts">
  import { ArrowRight, Camera, CircleEllipsis, CircleQuestionMark, FileX, type IconNode, TriangleAlert, Users } from 'lucide'
  import { onMount, type Snippet } from 'svelte'
  import { session } from '../account/session.svelte'
  import { chooseRequest } from '../desk/question'
  import { advice, t, word } from '../lib/words.svelte'
  import Banner from '../ui/Banner.svelte'
  import type { Tone } from '../ui/tone'
  import type { Check } from './check.svelte'
  import { findPhotoCue, groupByPerson, listPassing } from './outcome'

  // The outcome and what to do about it. Each has its own words, icon and colour.
  let { check, children }: { check: Check; children?: Snippet } = $props()
  const { remaining: lead, outcome, ticket, failedPhotos, needsRetake } = $derived(check)
  const isSent = $derived(ticket && !check.undecided.length)
  const looks: Record<typeof outcome, [IconNode, Tone]> = {
    none: [ArrowRight, 'plain'],
    need_more: [CircleQuestionMark, 'calm'],
    unsettled: [Users, 'calm'],
    not_checked: [CircleEllipsis, 'warn'],
    list_incomplete: [CircleEllipsis, 'warn'],
    fetch_supervisor: [Users, 'danger'],
    poor_photo: [Camera, 'warn'],
    refer: [TriangleAlert, 'danger'],
    document: [FileX, 'danger'],
  }
  const heading = $derived.by(() => {
    if (isSent) return t('lead.title.sent')
    if (outcome === 'need_more') return t('lead.title.more')
    const n = groupByPerson(listPassing(lead)).length
    return outcome === 'none' || outcome === 'refer' ? t('lead.title', { n }) : t(`lead.title.${outcome}`)
  })
  const instruction = $derived.by(() => {
    if (lead.outcome === 'refer' && session.may('verdicts.decide')) return t('lead.do.yourself')
    if (isSent && outcome !== 'document') return t('lead.do.sent')
    const request = outcome === 'need_more' && chooseRequest(lead, failedPhotos)
    if (needsRetake || request === 'photo.again') {
      const cue = findPhotoCue(lead)
      if (cue?.code.startsWith('photo_')) return word('cue', cue.code, cue.reason)
      return t(cue ? 'ask.photo.again' : 'ask.photo')
    }
    if (outcome === 'fetch_supervisor' || outcome === 'list_incomplete') return t(`cue.${outcome}`)
    return t(request ? `ask.${request}` : `lead.do.${outcome}`)
  })
  let title: HTMLElement

  onMount(() => {
    scrollTo({ top: 0 })
    title.focus({ preventScroll: true })
  })
</script>

<Banner kind={outcome} icon={looks[outcome][0]} tone={looks[outcome][1]}>
  <h1 id="lead-title" tabindex="-1" aria-describedby="searched instruction" bind:this={title}>{heading}</h1>
  {#if ticket}<p class="sent" role="status"><b>№ {ticket}</b></p>{/if}
  <p id="instruction">{instruction}</p>
  {#if outcome === 'need_more'}<p class="aside">{t('ask.routine')}</p>{/if}
  {#if outcome === 'unsettled' || outcome === 'not_checked'}<p class="aside">{t(`lead.why.${outcome}`)}</p>{/if}
  {#if needsRetake}<p class="aside">{t('ask.routine')}</p>{/if}
  {#if lead.outcome === 'none' && lead.cleared}<p class="aside">{advice(lead.cleared.advice)}</p>{/if}
  {@render children?.()}
</Banner>
