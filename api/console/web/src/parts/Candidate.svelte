<script lang="ts">
  import type { Schemas } from '../api'
  import { session } from '../session.svelte'
  import { traveller } from '../traveller.svelte'
  import { advice, country, t, word, wordBirths } from '../words.svelte'
  import type { VerdictForm } from '../verdict.svelte'
  import Action from './Action.svelte'
  import Photos from './Photos.svelte'
  import Verdict from './Verdict.svelte'
  import Warnings from './Warnings.svelte'

  // probe: the photo of whoever was searched, to compare with.
  // folded: the evidence and the entry's further details open at a touch.
  // receipt: that of the candidate's lead, when it is not the lead at the desk.
  type Props = { candidate: Schemas['Candidate']; verdict?: VerdictForm; probe?: string | undefined; folded?: boolean; receipt?: string }
  let { candidate: c, verdict, probe, folded = false, receipt }: Props = $props()
  /** A result has the dangers right above its first card. */
  const omitsDangers = $derived(folded && c.rank === 1 && c.threshold !== 'below')
  const dots = { strong: '●●●', possible: '●●○', weak: '●○○' }
  const rtl = { Arab: 'ar', Nkoo: 'nqo', Latn: undefined }

  const first = $derived(c.names[0])
  const others = $derived(c.names.slice(1))
  const births = $derived(wordBirths(c.births))
  const lines = $derived(c.evidence.map((e) => ({ e, side: e.side === 'undecided' ? 'neutral' : e.side }) as const))
  const signs = { for: '+', against: '−', neutral: '=' }

  // The one that was compared first.
  const compared = $derived(c.evidence.find((e) => e.kind === 'face')?.params?.face)
  const faces = $derived([...c.faces].sort((a, b) => Number(b === compared) - Number(a === compared)))

  /** One line of evidence in the reader's language. */
  function words(e: Schemas['Evidence']): string {
    const p = e.params ?? {}
    return [
      word('evidence', e.code, e.reason), p.common && t('more.common'), p.kind === 'weak' && t('more.weak'), p.photos === 'differ' && t('more.differ'),
      (p.status === 'lost' || p.status === 'stolen') && e.side === 'for' && t('more.lost'), p.stated && t('more.stated'),
    ].filter(Boolean).join(' ')
  }
</script>

<article class="card" aria-labelledby="c{c.rank}">
  <header>
    <p class="rank">
      <span>{t('card.rank', { n: c.rank })} {#if c.specimen}<span class="mark">{t('card.specimen')}</span>{/if}</span>
      <span class="band {c.band}">
        <span aria-hidden="true">{dots[c.band]}</span> {t(`card.band.${c.band}`)}{c.threshold === 'below' ? `, ${t('card.below')}` : ''}
      </span>
    </p>
    {#if c.unsettled}<p class="mark">{t('lead.title.unsettled')}</p>{/if}
    {#if c.provisional}<p class="mark">{t('card.provisional')}</p>{/if}
    <h2 id="c{c.rank}"><bdi lang={rtl[first?.script ?? 'Latn']}>{first?.full ?? word('category', c.category)}</bdi></h2>
    {#if births.length}<p>{t('card.born', { dates: births.join(' ; ') })}</p>{/if}
    <Warnings candidate={c} record={verdict?.record} part={omitsDangers ? 'rest' : undefined} />
  </header>
  {#if c.limited}<p class="caveats"><span aria-hidden="true">▲</span> {advice(c.limited.notice)}</p>{/if}
  {#if c.cleared}<p class="caveats"><span aria-hidden="true">▲</span> {advice(c.cleared.advice)}</p>{/if}
  <!-- The verdict's buttons stay on the screen while any of this is, and never cover the name or a warning. -->
  <div>
    {#if (verdict || session.may('photos.read')) && c.faces.length}
      <Photos faces={faces.map((face_id) => ({ entry_id: c.entry_id, face_id }))} {probe}
        receipt={session.may('photos.read') ? undefined : (receipt ?? traveller.lead?.receipt)} />
    {/if}
    <Action candidate={c} record={verdict?.record} />
    {#if verdict}<Verdict form={verdict} />{/if}
  </div>
  <details open={!folded}>
    <summary>{t('card.evidence')}</summary>
    <ul class="evidence">
      {#each lines as { e, side }, i (i)}
        <li class={side}>
          <span class="sign" aria-hidden="true">{signs[side]}</span><span><span class="side">{t(`card.${side}`)}</span> {words(e)}</span>
        </li>
      {/each}
    </ul>
    {#each c.adjustments as a (a.code)}
      {#if word('adjust', a.code, '')}<p class="hint">{word('adjust', a.code, a.reason)}</p>{/if}
    {/each}
    {#if others.length}
      <p>
        {t('card.alias', { names: '' })}{#each others as n, i (i)}{i ? ' · ' : ''}<bdi lang={rtl[n.script ?? 'Latn']}>{n.full}</bdi>{/each}
      </p>
    {/if}
    {#if c.parents?.father}<p>{t('card.father', { name: '' })}<bdi>{c.parents.father}</bdi></p>{/if}
    {#if c.parents?.mother}<p>{t('card.mother', { name: '' })}<bdi>{c.parents.mother}</bdi></p>{/if}
    {#if c.would_settle.length}
      <h3>{t('card.settle')}</h3>
      <ul>{#each c.would_settle as s (s.code)}<li>{advice(s.advice)}</li>{/each}</ul>
    {/if}
    <p class="hint">
      {#if c.origin}{t('card.origin', { owner: `${country(c.origin.country)}, ${c.origin.authority}` })}<br />{/if}
      <span class="id">{t('card.entry', { id: c.entry_id, revision: c.revision })}</span>
    </p>
  </details>
</article>
