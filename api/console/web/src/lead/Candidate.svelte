<script lang="ts">
  import { come, type Schemas } from '../lib/api'
  import { findLanguage } from './outcome'
  import { session } from '../account/session.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { advice, t, word, wordBirths } from '../lib/words.svelte'
  import type { VerdictForm } from './verdict.svelte'
  import Action from './Action.svelte'
  import Evidence from './Evidence.svelte'
  import Photos from './Photos.svelte'
  import Problem from '../ui/Problem.svelte'
  import Verdict from './Verdict.svelte'
  import Warnings from './Warnings.svelte'

  type Props = {
    candidate: Schemas['Candidate']
    /** The person's other warrants. */
    linked?: Schemas['Candidate'][]
    rank?: number
    forms?: Record<string, VerdictForm>
    /** The photo of whoever was searched. */
    probe?: string
    /** The details open at a touch. */
    folded?: boolean
    /** That of the candidate's lead, when it is not the lead at the desk. */
    receipt?: string
  }
  let { candidate: c, linked = [], rank = c.rank, forms = {}, probe, folded = false, receipt }: Props = $props()

  const warrants = $derived([c, ...linked].map((candidate) => ({ candidate, record: forms[candidate.entry_id]?.record })))
  const ownForms = $derived([c, ...linked].flatMap((one) => forms[one.entry_id] ?? []))
  // One warrant may have ended while another still asks for this officer's confirmation.
  const verdict = $derived(ownForms.find((form) => form.answer?.awaits) ?? ownForms[0])
  /** A result has the dangers right above its first card. */
  const omitsDangers = $derived(folded && rank === 1 && c.threshold !== 'below')
  const dots = { strong: '●●●', possible: '●●○', weak: '●○○' }
  const first = $derived(c.names[0])
  const births = $derived(wordBirths(c.births))
  const compared = $derived(c.evidence.find((e) => e.kind === 'face')?.params?.face)
  const faces = $derived([c, ...linked]
    .flatMap(({ entry_id, faces }) => faces.map((face_id) => ({ entry_id, face_id })))
    .sort((a, b) => Number(b.face_id === compared) - Number(a.face_id === compared)))
  const notices = $derived(new Set([c, ...linked]
    .flatMap((one) => [one.limited?.notice ?? [], one.cleared?.advice ?? [], one.restored ?? []])
    .flat().map(advice)))
</script>

<article class="card" aria-labelledby="c{rank}">
  <header>
    <p class="rank">
      <span>
        {t('card.rank', { n: rank })}{linked.length ? ` · ${t('card.warrants', { n: warrants.length })}` : ''}
        {#if c.specimen}<span class="mark">{t('card.specimen')}</span>{/if}
      </span>
      <span class="band {c.band}">
        <span aria-hidden="true">{dots[c.band]}</span> {t(`card.band.${c.band}`)}{c.threshold === 'below' ? `, ${t('card.below')}` : ''}
      </span>
    </p>
    {#if c.unsettled}<p class="mark">{t('lead.title.unsettled')}</p>{/if}
    {#if c.provisional}<p class="mark">{t('card.provisional')}</p>{/if}
    <h2 id="c{rank}"><bdi lang={findLanguage(first)}>{first?.full ?? word('category', c.category)}</bdi></h2>
    {#if births.length}<p>{t('card.born', { dates: births.join(' ; ') })}</p>{/if}
    <Evidence persons={[c.person]} part="doubts" />
    <Warnings {warrants} part={omitsDangers ? 'rest' : undefined} />
  </header>
  {#each notices as notice (notice)}<p class="caveats"><span aria-hidden="true">▲</span> {notice}</p>{/each}

  <!-- The verdict's buttons stay on the screen while any of this is, and never cover the name or a warning. -->
  <div>
    {#if (verdict || session.may('photos.read')) && faces.length}
      <Photos {faces} {probe} receipt={session.may('photos.read') ? undefined : (receipt ?? traveller.lead?.receipt)} />
    {/if}
    {#each warrants as { candidate, record }, i (i)}
      {#if i}<h3>{t('stop.warrant')} · <bdi>{candidate.names[0]?.full}</bdi> {wordBirths(candidate.births).join(' ; ')}</h3>{/if}
      <Action {candidate} {record} />
    {/each}
    {#if verdict}<Verdict form={verdict} />{/if}
    {#if !verdict?.problem}<Problem of={ownForms.find((form) => form.problem)?.problem} />{/if}
  </div>

  {#if c.rule}<p class="hint">{advice(c.rule.text)}</p>{/if}
  <details open={!folded}>
    <summary>{t('card.evidence')}</summary>
    {#await come(() => import('./details/Details.svelte')) then part}
      {#each warrants as { candidate }, i (i)}
        {#if i}<h3>{t('stop.warrant')}</h3>{/if}
        <part.default {candidate} />
      {/each}
    {/await}
  </details>
</article>
