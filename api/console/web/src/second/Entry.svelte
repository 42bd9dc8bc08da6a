<script lang="ts">
  import type { Schemas } from '../api'
  import { advice, country, date, t } from '../words.svelte'
  import { t as more } from './words'

  // caseOnly leaves out the caveats and the identity, which a record shows elsewhere. An ended record orders nothing.
  let { entry: e, ended = false, caseOnly = false }: { entry: Schemas['Entry']; ended?: boolean; caseOnly?: boolean } = $props()
  const births = $derived((e.births ?? []).map((b) => [date(b.date) + (b.to ? `–${date(b.to)}` : ''), b.place].filter(Boolean).join(', ')))
  const documents = $derived((e.documents ?? []).map((d) => [d.number, d.issuer && country(d.issuer)].filter(Boolean).join(', ')))
</script>

<section class="entry-read" aria-label={more('record.entry')}>
  <h3 class="name"><bdi>{e.names[0]?.full ?? t(`category.${e.category}`)}</bdi></h3>
  {#if e.limited}<p class="caveats"><span aria-hidden="true">▲</span> {advice(e.limited.notice)}</p>{/if}
  {#if e.specimen}<p><span class="mark">{t('card.specimen')}</span></p>{/if}
  {#if !caseOnly && e.names.length > 1}<p>{t('card.alias', { names: '' })}{#each e.names.slice(1) as n, i (i)}{i ? ' · ' : ''}<bdi>{n.full}</bdi>{/each}</p>{/if}
  {#if e.status !== 'active'}<p>{more('record.inactive')}</p>
  {:else if !ended}<p class="action">{t(`action.${e.action}`)} <span class="category">({t(`category.${e.category}`)})</span></p>{/if}
  {#if !caseOnly && e.caveats?.length}
    <p class="caveats"><strong><span aria-hidden="true">▲</span> {t('card.caveats')}</strong> {e.caveats.join(' · ')}</p>
  {/if}
  <dl class="read">
    {#if !caseOnly}
      {#if births.length}<div><dt>{t('zone.birth')}</dt><dd>{births.join(' ; ')}</dd></div>{/if}
      {#if e.nationalities?.length}<div><dt>{t('zone.nationality')}</dt><dd>{e.nationalities.map(country).join(', ')}</dd></div>{/if}
      {#if documents.length}<div><dt>{t('zone.number')}</dt><dd>{documents.join(' ; ')}</dd></div>{/if}
    {/if}
    <div><dt>{more('record.basis')}</dt><dd>{e.legal_basis || more('record.unshared')}</dd></div>
    <div><dt>{more('record.offence')}</dt><dd>{e.offence || more('record.unshared')}</dd></div>
    <div><dt>{more('record.case')}</dt><dd>{e.case_reference || more('record.unshared')}</dd></div>
    <div><dt>{more('record.owner')}</dt><dd>{country(e.origin?.country ?? '')}, {e.origin?.authority}</dd></div>
    {#if e.facts}<div><dt>{more('record.facts')}</dt><dd>{e.facts}</dd></div>{/if}
  </dl>
</section>
