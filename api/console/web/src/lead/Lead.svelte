<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import type { Answer } from '../desk/answer.svelte'
  import CannotAnswer from '../desk/CannotAnswer.svelte'
  import { desk } from '../desk/desk.svelte'
  import HeldScan from '../desk/HeldScan.svelte'
  import { chooseRequest, listQuestions } from '../desk/question'
  import { traveller } from '../desk/traveller.svelte'
  import { come, type Schemas } from '../lib/api'
  import { advice, listed, t, word } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { addRootClass } from '../ui/rootclass'
  import Alternatives from './Alternatives.svelte'
  import Cards from './Cards.svelte'
  import CheckBanner from './CheckBanner.svelte'
  import Findings from './Findings.svelte'
  import Namesakes from './Namesakes.svelte'
  import NextStep from './NextStep.svelte'
  import { findPhotoCue, isConcealed, readOutcome } from './outcome'
  import Searched from './Searched.svelte'

  const props: { answer: Answer } = $props()
  // Each answer gets its own screen, which may still finish a step after the next traveller has come.
  const answer = untrack(() => props.answer)
  const { lead, needsRetake, failedPhotos } = answer
  const request = chooseRequest(lead, failedPhotos)
  const kinds = ['face', 'name', 'birth', 'document'] as const
  const missing = kinds.filter((k) => !answer.asked.includes(k))
  const names = (of: readonly Schemas['EvidenceKind'][]) => listed(of.map((k) => t(`kind.${k}`)))
  const faulty = !findPhotoCue(lead) && lead.faces.find((f) => f.quality.advice?.fr)?.quality.advice
  // A scan does not stop at the form, so what is odd about its lines is said here. The expiry has a cue of its own.
  const oddities = lead.mrz?.advice?.filter((a) => a.code !== 'document_expired') ?? []
  const cues = $derived([...lead.cues.flatMap(wordCue), ...oddities.map((a) => advice(a.advice))])
  const visible = lead.candidates.filter((c) => !isConcealed(c))
  const namesakes = lead.candidates.filter(isConcealed).flatMap((c) => answer.verdicts[c.entry_id] ?? [])
  const forms = $derived(session.may('verdicts.give') ? answer.verdicts : {})

  function wordCue({ code, reason, document_only }: Schemas['Cue']): string[] {
    // These requests say it already.
    const isSaid = needsRetake || request === 'photo.again' || request === 'photo.failed'
    if ((isSaid && code === findPhotoCue(lead)?.code) || code === answer.outcome) return []
    if (code !== 'face_not_compared') return [word('cue', code, reason)]
    if (document_only) return [t('cue.face_not_compared.document')]
    return [t(lead.faces.length ? 'cue.face_not_compared.one' : 'cue.face_not_compared')]
  }

  const question = needsRetake ? 'photo' : listQuestions(lead, failedPhotos)[0]
  const asks = answer.hasOpenQuestion && request !== 'photo.failed' && question
  const proceed = $derived(asks ? { label: t(`ask.${asks}.go`), onclick: () => desk.answer(asks) } : undefined)
  const leaveLabel = $derived(t(traveller.origin && !desk.held ? 'manifest.back' : 'lead.next'))
  $effect(() => addRootClass('shows-result'))
</script>

<section class="lead" aria-labelledby="lead-title">
  <Searched {lead} />
  <CheckBanner check={answer} />
  {#if (lead.outcome === 'need_more' || lead.outcome === 'not_checked') && !answer.order}<Alternatives {lead} {failedPhotos} />{/if}
  {#if needsRetake}<CannotAnswer {lead} question="photo" />{/if}

  {#if !visible.length}<Findings documents={lead.documents} {forms} titled={readOutcome(lead) !== 'document'} />{/if}
  <Cards candidates={visible} {forms} truncated={lead.truncated} probe={traveller.camera.photo?.url} />
  {#each cues as cue, i (i)}<p class="problem"><Icon /> {cue}</p>{/each}
  {#if visible.length}<Findings documents={lead.documents} {forms} />{/if}
  <Namesakes forms={namesakes} />
  {#if lead.outcome !== 'need_more'}
    <p class="compared">
      {t('lead.used', { what: names(answer.asked) })}
      {#if missing.length}{t('lead.unused', { what: names(missing) })}{/if}
      {#if lead.outcome === 'none'}{t('lead.none.not')}{/if}
    </p>
  {/if}
  {#if faulty}<p class={lead.outcome === 'need_more' ? 'hint' : 'problem'}>{t('lead.better', { advice: advice(faulty) })}</p>{/if}
  <details class="basis">
    <summary>{t('lead.versions')}</summary>
    {#await come(() => import('./details/Basis.svelte')) then part}<part.default {lead} />{/await}
  </details>
  <NextStep check={answer} leave={{ label: leaveLabel, onclick: () => desk.requestStep('next') }} {proceed}><HeldScan /></NextStep>
</section>
