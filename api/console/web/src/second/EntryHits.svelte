<script lang="ts">
  import { answer, api, type Schemas } from '../api'
  import { nameMeasure } from '../instruction'
  import Problem from '../parts/Problem.svelte'
  import { to } from '../route.svelte'
  import { session } from '../session.svelte'
  import { country, moment } from '../words.svelte'
  import { nameAccount, nameStatus } from './names'
  import { t } from './words'

  // Where and when an entry was met: at all posts of this country, and in partner countries by their reports.
  let { id }: { id: string } = $props()
  const limit = 100
  const titleId = $props.id()
  /** Whether leads that were not confirmed are listed too. */
  let all = $state(false)
  let records = $state.raw<Schemas['Adjudication'][]>()
  let abroad = $state.raw<Schemas['HitReport'][]>([])
  let next = $state<string>()
  let problem = $state.raw<unknown>(null)
  const reports = $derived(abroad.filter((report) => report.direction === 'received' && (all || report.verdict === 'confirmed')))
  let reading = 0

  /** Reads the first page, or the one before a place. */
  async function read(entry_id: string, status: 'confirmed' | undefined, before?: string) {
    const mine = ++reading
    try {
      const [page, told] = await Promise.all([
        answer(api.GET('/v1/adjudications', { params: { query: { entry_id, status, before, limit } } })),
        answer(api.GET('/v1/hit-reports', { params: { query: { entry_id, limit: 500 } } })),
      ])
      if (mine !== reading) return
      records = [...(before ? (records ?? []) : []), ...page.items]
      next = page.next
      abroad = told.items
      problem = null
    } catch (e) {
      if (mine === reading) problem = e
    }
  }

  $effect(() => {
    if (session.reachable) void read(id, all ? undefined : 'confirmed')
  })
</script>

<section class="panel hits" aria-labelledby={titleId}>
  <h2 id={titleId}>{t('hits.title')}</h2>
  <Problem of={problem} />
  {#if records?.length || reports.length}
    <ul>
      {#each records ?? [] as a (a.id)}
        <li>
          <a href={to('second', a.id)}>{a.post || t('status.nopost')}, {moment(a.searched_at)}</a>
          <strong>{nameStatus(a)}</strong>
          <span class="hint">{t('record.role.officer')} {nameAccount(a.searched_by, a.searched_by_login)}</span>
          {#if a.discreet}<span class="mark">{t(a.minor ? 'record.minor.short' : 'queue.discreet.short')}</span>{/if}
        </li>
      {/each}
      {#each reports as report (report.id)}
        <li>
          <a href={to('reports')}>{[country(report.partner), report.post, moment(report.at)].filter(Boolean).join(', ')}</a>
          <strong>{t(`verdict.${report.verdict}`)}{report.measure ? ` · ${nameMeasure(report.measure, report.escaped)}` : ''}</strong>
        </li>
      {/each}
    </ul>
  {:else if records}
    <p>{t(all ? 'hits.none.all' : 'hits.none')}</p>
  {/if}
  {#if next}<button type="button" onclick={() => read(id, all ? undefined : 'confirmed', next)}>{t('hits.more')}</button>{/if}
  <label class="check"><input type="checkbox" bind:checked={all} /> {t('hits.all')}</label>
</section>

<style>
  ul { list-style: none; padding: 0; }
  li { display: flex; flex-wrap: wrap; align-items: center; gap: 0 1rem; border-bottom: 1px solid var(--line); }
  a { padding: .6rem 0; color: var(--main); }
  .check { font-weight: 400; }
</style>
