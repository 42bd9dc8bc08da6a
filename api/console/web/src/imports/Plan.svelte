<!-- Each person as the node read them, beside the source row, with what the import does. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { word } from '../lib/words.svelte'
  import Differences from '../office/parts/Differences.svelte'
  import Lines from '../office/parts/Lines.svelte'
  import { number, t } from '../office/words'
  import { differences, type Said, told } from '../person/told'
  import { isHeld } from './findings'
  import type { Run } from './run.svelte'

  let { run }: { run: Run } = $props()
  const pageSize = 50
  let limit = $state(pageSize)
  let chosen = $state('')
  const steps = $derived((run.job.reading.plan ?? []).map((step) => ({ ...step, outcome: settleOutcome(step) })))
  const counts = $derived(['add', 'update', 'unchanged', 'held', 'rejected', 'left_out']
    .map((outcome) => [outcome, steps.filter((step) => step.outcome === outcome).length] as const).filter(([, n]) => n))
  const shown = $derived(steps.filter((step) => !chosen || step.outcome === chosen))

  function settleOutcome({ line, outcome }: Schemas['PlanStep']): string {
    const result = run.results[line]
    if (!result) return outcome
    if (result.outcome === 'rejected') return result.errors?.some(isHeld) ? 'held' : 'rejected'
    if (result.outcome === 'created') return 'add'
    return result.changes?.length ? 'update' : 'unchanged'
  }

  function listChanges(line: number) {
    const changes = run.results[line]?.changes ?? []
    const pickSide = (side: 'before' | 'after') => Object.fromEntries(changes.map((c) => [c.field, c[side]])) as unknown as Said
    return differences(pickSide('before'), pickSide('after'))
  }
</script>

{#if steps.length}
  <h3 id="plan">{t('plan.title')}</h3>
  <div class="does" role="group" aria-labelledby="plan">
    {#each counts as [outcome, n] (outcome)}
      <button type="button" aria-pressed={chosen === outcome} onclick={() => (chosen = chosen === outcome ? '' : outcome)}>
        {word('plan', outcome)} · {number(n)}
      </button>
    {/each}
  </div>
  <ol class="plan" aria-labelledby="plan">
    {#each shown.slice(0, limit) as step (step.line)}
      {@const changes = listChanges(step.line)}
      <li>
        <div>
          <strong>{word('plan', step.outcome)}</strong> · <bdi>{step.sheet}</bdi> {t('run.line')} {step.row}
          <p class="note">{#each step.cells?.filter(Boolean) ?? [] as cell, i (i)}{i ? ' | ' : ''}<bdi>{cell}</bdi>{/each}</p>
        </div>
        <div>
          <dl class="told">
            {#each told(step as unknown as Said).filter(({ lines }) => lines.length) as { key, label, lines } (key)}
              <dt>{label}</dt>
              <dd><Lines {lines} /></dd>
            {/each}
          </dl>
          {#if changes.length}<Differences of={changes} />{/if}
        </div>
      </li>
    {/each}
  </ol>
  {#if shown.length > limit}<button type="button" onclick={() => (limit += pageSize)}>{t('more')}</button>{/if}
{/if}
