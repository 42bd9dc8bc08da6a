<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import Problem from '../ui/Problem.svelte'
  import Report from './Report.svelte'
  import './second.css'
  import { t } from './words'

  const often = 30_000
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
  const sides = $derived((['received', 'sent'] as const).map((side) => ({ side, all: (reports ?? []).filter((r) => r.direction === side) })))

  onMount(() => {
    void read()
    const again = setInterval(read, often)
    return () => clearInterval(again)
  })
</script>

<main id="content" class="wide reports">
  <h1>{t('nav.reports')}</h1>
  <p>{t('reports.why')}</p>
  <Problem of={problem} />
  {#if reports}
    <div class="sides">
      {#each sides as { side, all } (side)}
        <section aria-labelledby="reports-{side}">
          <h2 id="reports-{side}">{t(`reports.${side}`)}</h2>
          {#if all.length}
            <ul class="rows">{#each all as r (r.id)}<li><Report of={r} {read} /></li>{/each}</ul>
          {:else}<p class="hint">{t('reports.none')}</p>{/if}
        </section>
      {/each}
    </div>
  {:else if !problem}<p role="status">{t('app.starting')}</p>{/if}
</main>
