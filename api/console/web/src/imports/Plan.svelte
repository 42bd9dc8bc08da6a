<!-- What the import does with each row. A name opens all that was read, and the row's cells. -->
<script lang="ts">
  import { Card, Differences, translateField, number, type Schemas, t, Table, Tag, word } from '../office/kit'
  import Pager from '../office/table/Pager.svelte'
  import { pageSize } from '../office/table/place.svelte'
  import Facts from '../person/Facts.svelte'
  import { differences, type Said } from '../person/told'
  import type { Tone } from '../ui/tone'
  import { isHeld, isUnwanted } from './findings'
  import type { Run } from './run.svelte'

  let { run }: { run: Run } = $props()
  const outcomes = ['add', 'update', 'unchanged', 'held', 'rejected', 'left_out']
  const tones: Record<string, Tone> = { unchanged: 'plain', held: 'warn', rejected: 'danger', left_out: 'plain' }
  const { kind, reading } = $derived(run.job)
  /** An outcome, or the lines of one question. */
  let chosen = $state.raw<string | Set<number>>('')
  let offset = $state(0)
  let filters = $state<HTMLElement>()
  const records = $derived(new Map(reading.lines.map((line) => [line.line, line])))
  const unwanted = $derived(new Set(run.problems.filter(isUnwanted).map(({ line }) => line)))
  const steps = $derived((reading.plan ?? []).map((step) => ({ ...step, outcome: settleOutcome(step) })))
  const counts = $derived(outcomes.map((outcome) => [outcome, steps.filter((step) => step.outcome === outcome).length] as const))
  const shown = $derived(steps.filter(({ line, outcome }) => (chosen instanceof Set ? chosen.has(line) : !chosen || outcome === chosen)))
  const heads = $derived([t('run.line'), t('stage.result'), ...kind.planFields.map((field) => translateField(field))])

  export function show(choice: string | number[]) {
    chosen = Array.isArray(choice) ? new Set(choice) : choice
    offset = 0
    if (Array.isArray(choice)) filters?.scrollIntoView()
  }

  function settleOutcome({ line, outcome }: Schemas['PlanStep']): string {
    const result = run.results[line]
    if (!result) return unwanted.has(line) ? 'left_out' : outcome
    if (result.outcome === 'rejected') return result.errors?.some(isHeld) ? 'held' : 'rejected'
    if (result.outcome === 'created') return 'add'
    return result.changes?.length || (kind.name === 'documents' && result.outcome === 'replaced') ? 'update' : 'unchanged'
  }

  function listChanges(line: number) {
    const changes = run.results[line]?.changes ?? []
    const pickSide = (side: 'before' | 'after') => Object.fromEntries(changes.map((c) => [c.field, c[side]])) as unknown as Said
    return differences(pickSide('before'), pickSide('after'))
  }
</script>

{#if steps.length}
  <Card title={t('stage.plan')}>
    {#snippet aside()}
      <div class="does" bind:this={filters}>
        {#each [['', steps.length] as const, ...counts.filter(([, n]) => n)] as [outcome, n] (outcome)}
          <button aria-pressed={chosen === outcome} onclick={() => show(outcome)}>{word('plan', outcome, t('all'))} · {number(n)}</button>
        {/each}
        <Pager {offset} total={shown.length} turn={(next) => (offset = next)} />
      </div>
    {/snippet}
    <Table label={t('run.line')} {heads} rows={shown.slice(offset, offset + pageSize)} key={({ line }) => line} none="">
      {#snippet row(step)}
        {const changes = $derived(listChanges(step.line))}
        {const cells = $derived(step.cells?.filter(Boolean).join(' | '))}
        {const [name, ...values] = $derived(kind.describeRow(step, records.get(step.line)))}
        <th scope="row"><bdi>{step.sheet}</bdi> {step.row}</th>
        <td class="short"><Tag tone={tones[step.outcome]}>{word('plan', step.outcome)}</Tag></td>
        <td>
          <details open={chosen instanceof Set}>
            <summary><bdi>{name || cells?.slice(0, 40) || '–'}</bdi></summary>
            <p class="note"><bdi>{cells}</bdi></p>
            <Facts of={step as unknown as Said} />
          </details>
          {#if changes.length}<Differences of={changes} />{/if}
        </td>
        {#each values as value, i (i)}<td><bdi>{value || '–'}</bdi></td>{/each}
      {/snippet}
    </Table>
  </Card>
{/if}

<style>
  details { margin: -.4rem 0; border: 0; }
</style>
