<script lang="ts">
  import { Check, Clock, ShieldCheck, TriangleAlert } from 'lucide'
  import { surely } from '../lib/surely'
  import { answer, api, colon, country, Icon, moment, Problem, type Schemas, session, Tag, to } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import Entry from './Entry.svelte'
  import InFavour from './InFavour.svelte'
  import Marks from './Marks.svelte'
  import { describeReport, nameReport } from './reports'
  import { t } from './words'

  let { of: r, read }: { of: Schemas['HitReport']; read: () => Promise<void> } = $props()
  let entry = $state.raw<Schemas['Entry'] | null>(null)
  let isOpen = $state(false)
  let hasPhoto = $state(true)
  let busy = $state(false)
  let problem = $state.raw<unknown>(null)
  const face = $derived(entry?.faces?.find((one) => one.has_photo))
  const received = $derived(r.direction === 'received')

  async function act(what: () => Promise<void>) {
    if (busy) return
    busy = true
    problem = null
    try {
      await what()
    } catch (e) {
      problem = e
    }
    busy = false
  }
  const readEntry = () =>
    answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: r.entry_id }, query: { consistency: 'local' } } }))
  /** Each read is audited, so the entry is fetched once its report is in view. One that is erased leaves the report without a name. */
  function readInView(card: HTMLElement) {
    const observer = new IntersectionObserver(async (seen) => {
      if (!seen.some((one) => one.isIntersecting)) return
      observer.disconnect()
      if (!r.on_document && session.may('entries.read')) entry = await readEntry().catch(() => null)
    })
    observer.observe(card)
    return () => observer.disconnect()
  }
  const show = () => act(async () => {
    entry ??= await readEntry()
    isOpen = true
  })
  const acknowledge = () => act(async () => {
    await surely((key, signal) => api.POST('/v1/hit-reports/{adjudication}/acknowledge', {
      params: { path: { adjudication: r.id }, header: { 'Idempotency-Key': key } }, signal,
    }))
    await read()
  })
</script>

<article class="card" {@attach readInView}>
  {#if entry}
    <div class="person">
      {#if face && hasPhoto}
        <img src="/v1/entries/{entry.id}/faces/{face.id}/photo?consistency=local" alt="" onerror={() => (hasPhoto = false)} />
      {/if}
      <div>
        <a href={to('entries', entry.id)}><bdi>{entry.names[0]?.full ?? t(`category.${entry.category}`)}</bdi></a>
        <p class="hint"><bdi>{entry.case_reference}</bdi></p>
      </div>
    </div>
  {/if}
  <div>
    <strong>{country(r.partner)}{colon()}{nameReport(r)}</strong>
    <p class="hint">{[r.post || t('status.nopost'), moment(r.at), describeReport(r)].filter(Boolean).join(' · ')}</p>
    <div class="tags">
      {#if r.answered_at}
        <Tag tone="good" icon={Check}>{t(received ? 'reports.answered' : 'reports.read', { time: moment(r.answered_at) })}</Tag>
      {:else if r.late}
        <Tag tone="danger" icon={TriangleAlert}>{t('reports.late', { time: moment(r.due) })}</Tag>
      {:else}
        <Tag tone="warn" icon={Clock}>{t('reports.due', { time: moment(r.due) })}</Tag>
      {/if}
      {#if r.cleared_until}<Tag tone="good" icon={ShieldCheck}>{t('reports.cleared', { time: moment(r.cleared_until) })}</Tag>{/if}
    </div>
    <InFavour lines={r.in_favour} />
    <Marks of={r.warnings} />
  </div>
  {#if entry && isOpen}<Entry {entry} />{/if}
  <Problem of={problem} />
  <Actions>
    {#if received && !r.answered_at && session.may('verdicts.decide')}
      <button type="button" aria-disabled={busy} onclick={acknowledge}><Icon of={Check} />{t('reports.acknowledge')}</button>
    {/if}
    {#if r.on_document}
      {#if session.may('documents.read')}<a class="button quiet" href={to('documents', r.entry_id)}>{t('reports.document')}</a>{/if}
    {:else if !isOpen && session.may('entries.read')}
      <button type="button" class="quiet" aria-disabled={busy} onclick={show}>{t('reports.entry')}</button>
    {/if}
  </Actions>
  <details class="hint id">
    <summary>{t('reports.ids')}</summary>
    {t('reports.officer', { officer: r.officer, entry: r.entry_id })}
  </details>
</article>

<style>
  article { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
  p { margin: 0; }
  .person { display: flex; align-items: center; gap: var(--pad); overflow-wrap: anywhere; }
  .person a { color: var(--main); font-size: var(--text-heading); font-weight: 700; }
  img { width: 3.5rem; height: 4.2rem; border-radius: var(--radius); object-fit: cover; }
</style>
