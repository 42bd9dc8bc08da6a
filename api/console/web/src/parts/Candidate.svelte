<script lang="ts">
  import type { Schemas } from '../api'
  import { session } from '../session.svelte'
  import { traveller } from '../traveller.svelte'
  import { advice, country, date, t, word } from '../words.svelte'
  import type { VerdictForm } from '../verdict.svelte'
  import Photos from './Photos.svelte'
  import Verdict from './Verdict.svelte'

  // probe: the photo of whoever was searched, to compare with.
  let { candidate: c, verdict, probe }: { candidate: Schemas['Candidate']; verdict?: VerdictForm; probe?: string | undefined } = $props()
  const dots = { strong: '●●●', possible: '●●○', weak: '●○○' }
  const rtl = { Arab: 'ar', Nkoo: 'nqo', Latn: undefined }

  const first = $derived(c.names[0])
  const others = $derived(c.names.slice(1))
  const births = $derived(c.births.map((b) => [date(b.date) + (b.to ? `–${date(b.to)}` : ''), b.place].filter(Boolean).join(', ')))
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
      (p.status === 'lost' || p.status === 'stolen') && e.side === 'for' && t('more.lost'),
    ].filter(Boolean).join(' ')
  }
</script>

<article class="card" aria-labelledby="c{c.rank}">
  <header>
    <p class="rank">{t('card.rank', { n: c.rank })} <span class="band {c.band}"><span aria-hidden="true">{dots[c.band]}</span> {t(`card.band.${c.band}`)}{c.threshold === 'below' ? `, ${t('card.below')}` : ''}</span></p>
    {#if c.specimen || c.provisional}<p>{#if c.specimen}<span class="mark">{t('card.specimen')}</span>{/if} {#if c.provisional}<span class="mark">{t('card.provisional')}</span>{/if}</p>{/if}
    <h2 id="c{c.rank}"><bdi lang={rtl[first?.script ?? 'Latn']}>{first?.full ?? t(`category.${c.category}`)}</bdi></h2>
    {#if others.length}<p>{t('card.alias', { names: '' })}{#each others as n, i (i)}{i ? ' · ' : ''}<bdi lang={rtl[n.script ?? 'Latn']}>{n.full}</bdi>{/each}</p>{/if}
    {#if births.length}<p>{t('card.born', { dates: births.join(' ; ') })}</p>{/if}
    {#if c.parents?.father}<p>{t('card.father', { name: '' })}<bdi>{c.parents.father}</bdi></p>{/if}
    {#if c.parents?.mother}<p>{t('card.mother', { name: '' })}<bdi>{c.parents.mother}</bdi></p>{/if}
    {#if c.warnings?.length}
      <p class="caveats"><strong><span aria-hidden="true">▲</span> {c.warnings.map((w) => t(`card.warning.${w}`)).join(' · ')}</strong></p>
    {/if}
    {#if c.contact}<p><strong>{t('card.contact', { contact: '' })}<bdi>{c.contact}</bdi></strong></p>{/if}
    {#if c.caveats?.length}<p class="caveats"><strong><span aria-hidden="true">▲</span> {t('card.caveats')}</strong> {c.caveats.join(' · ')}</p>{/if}
  </header>
  {#if (verdict || session.may('photos.read')) && c.faces.length}<Photos entry={c.entry_id} {faces} {probe} receipt={session.may('photos.read') ? undefined : traveller.lead?.receipt} />{/if}
  {#if c.limited}<p class="caveats"><span aria-hidden="true">▲</span> {advice(c.limited.notice)}</p>{/if}
  {#if c.cleared}<p class="caveats"><span aria-hidden="true">▲</span> {advice(c.cleared.advice)}</p>{/if}
  <ul class="evidence">
    {#each lines as { e, side }, i (i)}
      <li class={side}><span class="sign" aria-hidden="true">{signs[side]}</span><span><span class="side">{t(`card.${side}`)}</span> {words(e)}</span></li>
    {/each}
  </ul>
  {#each c.adjustments as a (a.code)}{#if a.code.startsWith('papers')}<p class="hint">{word('adjust', a.code, a.reason)}</p>{/if}{/each}
  {#if c.would_settle.length}
    <h3>{t('card.settle')}</h3>
    <ul>{#each c.would_settle as s (s.code)}<li>{advice(s.advice)}</li>{/each}</ul>
  {/if}
  <h3>{t('card.action')}</h3>
  <p class="action">{t(`action.${c.action}`)} <span class="category">({t(`category.${c.category}`)})</span></p>
  {#if verdict}<Verdict form={verdict} />{/if}
  <p class="hint">{#if c.origin}{t('card.origin', { owner: `${country(c.origin.country)}, ${c.origin.authority}` })}<br />{/if}<span class="id">{t('card.entry', { id: c.entry_id, revision: c.revision })}</span></p>
</article>
