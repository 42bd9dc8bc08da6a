<script lang="ts">
  import { onMount } from 'svelte'
  import type { Schemas } from '../api'
  import { desk } from '../desk.svelte'
  import { session } from '../session.svelte'
  import { traveller } from '../traveller.svelte'
  import { advice, listed, t, word } from '../words.svelte'
  import Basis from './Basis.svelte'
  import Candidate from './Candidate.svelte'
  import HeldScan from './HeldScan.svelte'

  let { lead }: { lead: Schemas['Lead'] } = $props()
  const kinds = ['face', 'name', 'birth', 'document'] as const
  const missing = $derived(kinds.filter((k) => !traveller.asked.includes(k)))
  const names = (of: readonly Schemas['EvidenceKind'][]) => listed(of.map((k) => t(`kind.${k}`)))
  const faulty = $derived(lead.faces.find((f) => f.quality.advice?.fr)?.quality.advice)
  const passing = $derived(lead.candidates.filter((c) => c.threshold !== 'below').length)
  const heading = $derived.by(() => {
    if (lead.outcome === 'need_more') return t('lead.title.more')
    return lead.outcome === 'refer' && !passing ? t('lead.title.document') : t('lead.title', { n: passing })
  })
  let title: HTMLElement

  onMount(() => {
    scrollTo({ top: 0 })
    title.focus({ preventScroll: true })
  })
</script>

<section class="lead" aria-labelledby="lead-title">
  <h1 id="lead-title" tabindex="-1" bind:this={title}>{heading}</h1>
  {#if lead.outcome === 'need_more'}
    <div class="problem ask">
      <strong>{t('lead.ask')}</strong>
      <ul>{#each lead.ask_for ?? [] as s (s.code)}<li>{advice(s.advice)}</li>{/each}</ul>
    </div>
  {:else if lead.outcome === 'refer'}
    <p class="notice refer">{t('lead.refer')}</p>
    {#if lead.candidates.length}<p class="notice">{t('lead.notice')}</p>{/if}
  {:else}
    <div class="problem nothing">
      <p>{t('lead.none')}</p>
      <p><strong>{t('lead.none.not')}</strong></p>
    </div>
  {/if}

  {#each lead.documents ?? [] as found, i (i)}
    <div class="problem"><strong><span aria-hidden="true">▲</span> {t('finding.title')}{found.specimen ? ` (${t('card.specimen')})` : ''}</strong><p>{advice(found.notice)}</p></div>
  {/each}
  {#if lead.cues.length}
    <div class="problem">
      <strong><span aria-hidden="true">▲</span> {t('cue.title')}</strong>
      <ul>{#each lead.cues as cue, i (i)}<li>{word('cue', cue.code, cue.reason)}</li>{/each}</ul>
    </div>
  {/if}

  <ol class="cards">
    {#each lead.candidates as candidate (candidate.entry_id)}<li><Candidate {candidate} probe={traveller.photo?.url} verdict={session.may('verdicts.give') ? traveller.verdicts[candidate.entry_id] : undefined} /></li>{/each}
  </ol>
  {#if lead.truncated}<p>{t('lead.more')}</p>{/if}

  {#if passing}
    <section class="now">
      <h2>{t('lead.now')}</h2>
      <p>{t('lead.now.compare')} {t('lead.now.second')}</p>
    </section>
  {/if}
  <p>{t('lead.used', { what: names(traveller.asked) })}{#if missing.length}{' '}{t('lead.unused', { what: names(missing) })}{/if}</p>
  {#if faulty}<p class="problem">{t('lead.better', { advice: advice(faulty) })}</p>{/if}
  <Basis {lead} />
  <div class="go">
    <HeldScan />
    <div class="row">
      <button type="button" class:main={lead.outcome === 'need_more'} onclick={() => desk.requestStep('edit')}>{t('lead.edit')}</button>
      <button type="button" class:main={lead.outcome !== 'need_more'} onclick={() => desk.requestStep('next')}>{t('lead.next')}</button>
    </div>
  </div>
</section>
