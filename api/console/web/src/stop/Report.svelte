<script lang="ts">
  import { Check } from 'lucide'
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { surely } from '../lib/surely'
  import { colon, country, moment } from '../lib/words.svelte'
  import { to } from '../shell/route.svelte'
  import Icon from '../ui/Icon.svelte'
  import Problem from '../ui/Problem.svelte'
  import Entry from './Entry.svelte'
  import InFavour from './InFavour.svelte'
  import { describeReport, nameReport } from './reports'
  import { t } from './words'

  let { of: r, read }: { of: Schemas['HitReport']; read: () => Promise<void> } = $props()
  let entry = $state.raw<Schemas['Entry'] | null>(null)
  let busy = $state(false)
  let problem = $state.raw<unknown>(null)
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
  const show = () => act(async () => {
    entry = await answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: r.entry_id }, query: { consistency: 'local' } } }))
  })
  const acknowledge = () => act(async () => {
    await surely((key, signal) => api.POST('/v1/hit-reports/{adjudication}/acknowledge', { params: { path: { adjudication: r.id }, header: { 'Idempotency-Key': key } }, signal }))
    await read()
  })
</script>

<article class="entry report">
  <strong>{country(r.partner)}{colon()}{nameReport(r)}</strong>
  <span>{describeReport(r)}</span>
  <InFavour lines={r.in_favour} />
  {#if r.cleared_until}<span class="mark">{t('reports.cleared', { time: moment(r.cleared_until) })}</span>{/if}
  <span>{t('queue.at', { post: r.post || t('status.nopost'), time: moment(r.at) })}</span>
  <span class="hint id">{t('reports.officer', { officer: r.officer, entry: r.entry_id })}</span>
  {#if r.answered_at}
    <span class="fine"><Icon of={Check} /> {t(received ? 'reports.answered' : 'reports.read', { time: moment(r.answered_at) })}</span>
  {:else if r.late}
    <span class="bad"><span aria-hidden="true">✕</span> {t('reports.late', { time: moment(r.due) })}</span>
  {:else}
    <span class="warn"><Icon /> {t('reports.due', { time: moment(r.due) })}</span>
  {/if}
  {#if entry}<Entry {entry} />{/if}
  <Problem of={problem} />
  <div class="row">
    {#if r.on_document}
      {#if session.may('documents.read')}<a class="button" href={to('documents', r.entry_id)}>{t('reports.document')}</a>{/if}
    {:else if !entry && session.may('entries.read')}
      <button type="button" aria-disabled={busy} onclick={show}>{t('reports.entry')}</button>
    {/if}
    {#if received && !r.answered_at && session.may('verdicts.decide')}<button type="button" aria-disabled={busy} onclick={acknowledge}>{t('reports.acknowledge')}</button>{/if}
  </div>
</article>
