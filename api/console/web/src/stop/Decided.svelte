<!-- The decided stops, and the way to one by its ticket or its case. -->
<script lang="ts" module>
  import { makeSearchHeader, Place, type Query } from '../office/table/place.svelte'

  const place = new Place<Schemas['Adjudication'], { status: string; days: string }>({ status: '', days: '30' })
</script>

<script lang="ts">
  import { ChevronLeft } from 'lucide'
  import { onMount } from 'svelte'
  import Evidence from '../lead/Evidence.svelte'
  import '../office/office.css'
  import Input from '../office/parts/Input.svelte'
  import DataTable from '../office/table/DataTable.svelte'
  import { t } from '../office/words'
  import { answer, api, begin, Icon, moment, type Schemas, to } from '../shell/kit'
  import { nameStatus } from './names'

  const verdicts = ['confirmed', 'not_same_person', 'inconclusive'] as const
  const columns = $derived([
    { head: t('decided.ticket'), sort: 'ticket' },
    { head: t('decided.date'), sort: 'searched_at' },
    { head: t('post'), sort: 'post' },
    { head: t('decided.entry') },
    { head: t('case') },
    { head: t('decided.outcome') },
  ])
  const outcomes = $derived([
    ['', t('all')] as const,
    ...verdicts.map((verdict) => [verdict, t(`verdict.${verdict}`)] as const),
    ['against_face', t('decided.against_face')] as const,
  ])
  onMount(begin)

  function load({ words, sort, offset, limit }: Query): Promise<Schemas['AdjudicationList']> {
    const chosen = place.filters.status as Schemas['Verdict'] | 'against_face' | ''
    const outcome = chosen === 'against_face' ? { against_face: true } : { status: chosen || undefined }
    const query = { sort, offset, limit, ...outcome, changed_within: words ? 0 : Number(place.filters.days) }
    return answer(api.GET('/v1/adjudications', { params: { query, header: makeSearchHeader(words) } }))
  }
</script>

<main id="content" class="wide office decided">
  <h1>{t('decided.title')}</h1>
  <DataTable {place} {columns} {load} label={t('decided.title')} searchLabel={t('decided.words')} none={t('decided.none')}
    usualSort="-searched_at">
    {#snippet filters()}
      <Input label={t('decided.outcome')} at="/status" bind:value={place.filters.status} options={outcomes} />
      {#if !place.typed.trim()}
        <Input label={t('figures.period')} at="/changed_within" bind:value={place.filters.days}
          options={[['30', t('decided.days', { n: 30 })], ['365', t('decided.days', { n: 365 })], ['0', t('all')]]} />
      {/if}
    {/snippet}
    {#snippet links()}<a class="back" href={to('second')}><Icon of={ChevronLeft} />{t('nav.second')}</a>{/snippet}
    {#snippet row(a)}
      <th scope="row" class="short"><a href={to('second', a.id)}>{a.stop ? `№ ${a.stop.ticket}` : t('decided.unticketed')}</a></th>
      <td class="short">{moment(a.searched_at)}</td>
      <td><bdi>{a.post}</bdi></td>
      <td><bdi>{a.entry_name ?? a.document?.number ?? '–'}</bdi></td>
      <td><bdi>{a.case_reference}</bdi></td>
      <td>
        {nameStatus(a)}
        {#if a.steps.some((step) => step.verdict === 'confirmed')}<Evidence persons={a.view?.evidence} part="doubts" />{/if}
      </td>
    {/snippet}
  </DataTable>
</main>

<style>
  /* On a phone the cells of a stop wrap, so that its name and outcome are in view. */
  @media (max-width: 40rem) {
    main.decided :global {
      .scroll table { width: 100%; }
      tr { display: flex; flex-wrap: wrap; align-items: center; border-bottom: 1px solid var(--rule); }
      .scroll :is(th, td) { padding-block: .1rem; border: 0; }
    }
  }
</style>
