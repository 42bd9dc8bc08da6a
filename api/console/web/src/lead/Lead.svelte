<script lang="ts">
  import { session } from '../account/session.svelte'
  import CannotAnswer from '../desk/CannotAnswer.svelte'
  import { chooseRequest } from '../desk/question'
  import { traveller } from '../desk/traveller.svelte'
  import { come, type Schemas } from '../lib/api'
  import { advice, listed, t, word } from '../lib/words.svelte'
  import Decision from '../referral/Decision.svelte'
  import { chooseAnswer } from '../referral/referral'
  import Icon from '../ui/Icon.svelte'
  import { addRootClass } from '../ui/rootclass'
  import Alternatives from './Alternatives.svelte'
  import Cards from './Cards.svelte'
  import Dangers from './Dangers.svelte'
  import Findings from './Findings.svelte'
  import Namesakes from './Namesakes.svelte'
  import NextStep from './NextStep.svelte'
  import { findPhotoCue, isConcealed, readOutcome } from './outcome'
  import Outcome from './Outcome.svelte'
  import Searched from './Searched.svelte'

  let { lead }: { lead: Schemas['Lead'] } = $props()
  const kinds = ['face', 'name', 'birth', 'document'] as const
  const missing = $derived(kinds.filter((k) => !traveller.asked.includes(k)))
  const names = (of: readonly Schemas['EvidenceKind'][]) => listed(of.map((k) => t(`kind.${k}`)))
  const faulty = $derived(!findPhotoCue(lead) && lead.faces.find((f) => f.quality.advice?.fr)?.quality.advice)
  // A scan does not stop at the form, so what is odd about its lines is said here. The expiry has a cue of its own.
  const oddities = $derived(lead.mrz?.advice?.filter((a) => a.code !== 'document_expired') ?? [])
  const cues = $derived([...lead.cues.flatMap(wordCue), ...oddities.map((a) => advice(a.advice))])
  const visible = $derived(lead.candidates.filter((c) => !isConcealed(c)))
  const namesakes = $derived(lead.candidates.filter(isConcealed).flatMap((c) => traveller.verdicts[c.entry_id] ?? []))
  const forms = $derived(session.may('verdicts.give') ? traveller.verdicts : {})

  function wordCue({ code, reason, document_only }: Schemas['Cue']): string[] {
    // These requests say it already.
    const request = chooseRequest(lead, traveller.failedPhotos)
    const isSaid = traveller.needsRetake || request === 'photo.again' || request === 'photo.failed'
    if ((isSaid && code === findPhotoCue(lead)?.code) || code === readOutcome(lead)) return []
    if (code !== 'face_not_compared') return [word('cue', code, reason)]
    if (document_only) return [t('cue.face_not_compared.document')]
    return [t(lead.faces.length ? 'cue.face_not_compared.one' : 'cue.face_not_compared')]
  }

  const answer = $derived(chooseAnswer(lead, traveller.verdicts))
  $effect(() => addRootClass('shows-result'))
  $effect(() => (traveller.undecided.length ? addRootClass('asks-verdict') : undefined))
</script>

{#snippet dangers()}<Dangers candidates={visible} forms={traveller.verdicts} />{/snippet}

<section class="lead" aria-labelledby="lead-title">
  <Searched {lead} />
  {#if answer}
    <Decision {answer} {lead} children={dangers} />
  {:else}
    <Outcome {lead} failedPhotos={traveller.failedPhotos} isFaceUnchecked={traveller.isFaceUnchecked} needsRetake={traveller.needsRetake}
      ticket={traveller.ticket} children={dangers} />
  {/if}
  {#if (lead.outcome === 'need_more' || lead.outcome === 'not_checked') && !answer}<Alternatives {lead} />{/if}
  {#if traveller.needsRetake}<CannotAnswer {lead} question="photo" />{/if}

  {#if !visible.length}<Findings documents={lead.documents} {forms} titled={readOutcome(lead) !== 'document'} />{/if}
  <Cards candidates={visible} {forms} truncated={lead.truncated} probe={traveller.photo?.url} />
  {#each cues as cue, i (i)}<p class="problem"><Icon /> {cue}</p>{/each}
  {#if visible.length}<Findings documents={lead.documents} {forms} />{/if}
  <Namesakes forms={namesakes} />
  {#if lead.outcome !== 'need_more'}
    <p class="compared">
      {t('lead.used', { what: names(traveller.asked) })}
      {#if missing.length}{t('lead.unused', { what: names(missing) })}{/if}
      {#if lead.outcome === 'none'}{t('lead.none.not')}{/if}
    </p>
  {/if}
  {#if faulty}<p class={lead.outcome === 'need_more' ? 'hint' : 'problem'}>{t('lead.better', { advice: advice(faulty) })}</p>{/if}
  <details class="basis">
    <summary>{t('lead.versions')}</summary>
    {#await come(() => import('./details/Basis.svelte')) then part}<part.default {lead} />{/await}
  </details>
  <NextStep {lead} />
</section>
