<script lang="ts">
  import { Inbox } from 'lucide'
  import { onMount } from 'svelte'
  import { answer, api, Problem, type Schemas } from '../shell/kit'
  import Empty from '../ui/Empty.svelte'
  import Report from './Report.svelte'
  import { t } from './words'

  const often = 30_000
  const step = 5
  const limits = $state({ received: step, sent: step })
  let reports = $state.raw<Schemas['HitReport'][]>()
  let problem = $state.raw<unknown>(null)

  async function read() {
    try {
      reports = (await answer(api.GET('/v1/hit-reports', { params: { query: { limit: 200 } } }))).items
      problem = null
    } catch (e) {
      problem = e
    }
  }

  onMount(() => {
    void read()
    const again = setInterval(read, often)
    return () => clearInterval(again)
  })
</script>

<main id="content" class="wide reports">
  <h1>{t('nav.reports')}</h1>
  <p class="hint">{t('reports.why')}</p>
  <Problem of={problem} />
  <div class="sides">
    {#each ['received', 'sent'] as const as side (side)}
      {const shown = $derived(reports?.filter((report) => report.direction === side))}
      <section aria-labelledby="reports-{side}">
        <h2 id="reports-{side}">{t(`reports.${side}`)}{shown?.length ? ` · ${shown.length}` : ''}</h2>
        {#if shown?.length}
          <ul class="cards">{#each shown.slice(0, limits[side]) as report (report.id)}<li><Report of={report} {read} /></li>{/each}</ul>
          {#if shown.length > limits[side]}<button type="button" onclick={() => (limits[side] += step)}>{t('reports.more')}</button>{/if}
        {:else if shown}
          <div class="card"><Empty icon={Inbox}><p>{t(`reports.none.${side}`)}</p></Empty></div>
        {:else if !problem}
          <div class="placeholder" role="status"><span class="unseen">{t('app.starting')}</span></div>
        {/if}
      </section>
    {/each}
  </div>
</main>

<style>
  .sides { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr)); gap: 0 1rem; }
</style>
