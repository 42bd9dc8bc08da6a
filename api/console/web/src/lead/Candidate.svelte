<script lang="ts">
  import { Info } from 'lucide'
  import { session } from '../account/session.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { come, type Schemas } from '../lib/api'
  import { advice, country, t, word, wordBirths } from '../lib/words.svelte'
  import Line from '../ui/Line.svelte'
  import Problem from '../ui/Problem.svelte'
  import Tag from '../ui/Tag.svelte'
  import { hasTwoColumns } from '../ui/width.svelte'
  import Action from './Action.svelte'
  import Evidence from './Evidence.svelte'
  import { findLanguage } from './outcome'
  import Photos from './Photos.svelte'
  import type { VerdictForm } from './verdict.svelte'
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
    /** The lead has no other person. */
    isAlone?: boolean
    /** A banner above has the dangers of those who pass the threshold. */
    hasBanner?: boolean
    /** That of the candidate's lead, when it is not the lead at the desk. */
    receipt?: string
  }
  let { candidate: c, linked = [], rank = c.rank, forms = {}, probe, isAlone = false, hasBanner = false, receipt }: Props = $props()

  const warrants = $derived([c, ...linked].map((candidate) => ({ candidate, record: forms[candidate.entry_id]?.record })))
  const ownForms = $derived([c, ...linked].flatMap((one) => forms[one.entry_id] ?? []))
  // One warrant may have ended while another still asks for this officer's confirmation.
  const verdict = $derived(ownForms.find((form) => form.answer?.awaits) ?? ownForms[0])
  const first = $derived(c.names[0])
  const facts = $derived([
    wordBirths(c.births).join(' ; '),
    c.origin && `${c.origin.authority} (${country(c.origin.country)})`,
    linked.length && t('card.warrants', { n: warrants.length }),
  ])
  const compared = $derived(c.evidence.find((e) => e.kind === 'face')?.params?.face)
  const faces = $derived([c, ...linked]
    .flatMap(({ entry_id, faces }) => faces.map((face_id) => ({ entry_id, face_id })))
    .sort((a, b) => Number(b.face_id === compared) - Number(a.face_id === compared)))
  const notices = $derived(new Set([c, ...linked]
    .flatMap((one) => [one.limited?.notice ?? [], one.cleared?.advice ?? [], one.restored ?? []])
    .flat().map(advice)))
  const hasPhotos = $derived((verdict || session.may('photos.read')) && faces.length > 0)
  // The table needs what was entered at the desk, and the room beside the photos.
  const hasTable = $derived(hasTwoColumns() && hasBanner && !receipt)

  /** Names another warrant of the person, with the identity on it if that is not the first one's. */
  function nameWarrant({ names, births }: Schemas['Candidate']) {
    const identity = [names[0]?.full, ...wordBirths(births)].join(' ')
    const isSame = identity === [first?.full, ...wordBirths(c.births)].join(' ')
    return isSame ? t('stop.warrant') : `${t('stop.warrant')}, ${identity}`
  }
</script>

<article class={['card listed', { faceless: !hasPhotos }]} aria-labelledby="c{rank}">
  <header>
    <div class="tags">
      <h2 id="c{rank}"><bdi lang={findLanguage(first)}>{first?.full ?? word('category', c.category)}</bdi></h2>
      {#if !isAlone}<Tag>{t('card.rank', { n: rank })} · {t(`card.band.${c.band}`)}</Tag>{/if}
      {#if c.threshold === 'below'}<Tag tone="plain">{t('card.below')}</Tag>{/if}
      {#if c.specimen}<Tag tone="warn">{t('card.specimen')}</Tag>{/if}
      {#if c.unsettled}<Tag>{t('lead.title.unsettled')}</Tag>{/if}
      {#if c.provisional}<Tag tone="warn">{t('card.provisional')}</Tag>{/if}
    </div>
    <p>{facts.filter(Boolean).join(' · ')}</p>
    {#if !hasBanner || c.threshold === 'below' || verdict?.status === 'not_same_person'}<Warnings {warrants} part="dangers" />{/if}
  </header>
  {#if hasPhotos}
    <Photos {faces} {probe} receipt={session.may('photos.read') ? undefined : (receipt ?? traveller.answer?.lead.receipt)} />
  {/if}
  <div>
    {#if hasTable}
      {#await import('./details/DeskComparison.svelte')}
        <Evidence persons={[c.person]} />
      {:then part}
        <part.default warrants={[c, ...linked]} />
        <Evidence persons={[c.person]} part="remarks" />
      {:catch}
        <Evidence persons={[c.person]} />
      {/await}
    {:else}
      <Evidence persons={[c.person]} />
    {/if}
    {#if c.rule}<Line icon={Info}>{advice(c.rule.text)}</Line>{/if}
    {#each notices as notice (notice)}<Line tone="warn">{notice}</Line>{/each}
    {#each warrants as { candidate, record }, i (i)}
      <Action {candidate} {record} label={i ? nameWarrant(candidate) : ''} />
    {/each}
    <Warnings {warrants} part="rest" />
  </div>
  {#if verdict}<Verdict form={verdict} />{/if}
  {#if !verdict?.problem}<Problem of={ownForms.find((form) => form.problem)?.problem} />{/if}
  <details>
    <summary>{t('card.evidence')}</summary>
    {#await come(() => import('./details/Details.svelte')) then part}
      {#each warrants as { candidate }, i (i)}
        {#if i}<h3>{t('stop.warrant')}</h3>{/if}
        <part.default {candidate} />
      {/each}
    {/await}
  </details>
</article>
