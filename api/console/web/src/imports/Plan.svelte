<!-- What the import does with each row. A name opens all that was read, and the row's cells. -->
<script lang="ts">
  import { Card, Lines, translateField, number, type Schemas, t, Table, Tag, word } from '../office/kit'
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
  const steps = $derived((reading.plan ?? []).map(completeStep))
  const counts = $derived(outcomes.map((outcome) => [outcome, steps.filter((step) => step.outcome === outcome).length] as const))
  const shown = $derived(steps.filter(({ line, outcome }) => (chosen instanceof Set ? chosen.has(line) : !chosen || outcome === chosen)))
  const page = $derived(shown.slice(offset, offset + pageSize))
  const heads = $derived([t('run.line'), t('stage.result'), ...kind.planFields.map((field) => translateField(field))])
  const updated = $derived(steps.filter(({ line }) => run.results[line]?.changes?.length))
  let changesOffset = $state(0)
  const changes = $derived(updated.slice(changesOffset, changesOffset + pageSize)
    .flatMap((step) => listChanges(step.line).map((change) => ({ step, change }))))
  const changeHeads = $derived([t('run.line'), translateField('name'), t('field'), t('plan.before'), t('plan.after')])

  export function show(choice: string | number[]) {
    chosen = Array.isArray(choice) ? new Set(choice) : choice
    offset = 0
    if (Array.isArray(choice)) filters?.scrollIntoView()
  }

  /** Adds what the node has said of a row. An entry that is updated keeps its own action, end and dangers. */
  function completeStep(step: Schemas['PlanStep']): Schemas['PlanStep'] {
    const instruction = run.results[step.line]?.instruction
    return { ...step, ...(instruction && { warnings: [], caveats: [], ...instruction }), outcome: settleOutcome(step) }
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

{#if updated.length}
  <Card title={t('plan.changes', { n: updated.length })}>
    {#snippet aside()}<Pager offset={changesOffset} total={updated.length} turn={(next) => (changesOffset = next)} />{/snippet}
    <Table label={t('field')} heads={changeHeads} rows={changes} key={({ step, change }) => step.line + change.key} none="">
      {#snippet row({ step, change })}
        <th scope="row"><bdi>{step.sheet}</bdi> {step.row}</th>
        <td><bdi>{step.names?.[0]?.full ?? '–'}</bdi></td>
        <td>{change.label}</td>
        <td><del><Lines lines={change.before} /></del></td>
        <td><ins><Lines lines={change.lines} /></ins></td>
      {/snippet}
    </Table>
  </Card>
{/if}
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
    <Table label={t('run.line')} {heads} rows={page} key={({ line }) => line} none="">
      {#snippet row(step)}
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
        </td>
        {#each values as value, i (i)}
          <td class={{ wrong: value && kind.planFields[i + 1] === 'warnings' }}><bdi>{value || '–'}</bdi></td>
        {/each}
      {/snippet}
    </Table>
  </Card>
{/if}

<style>
  details { margin: -.4rem 0; border: 0; }
  del, ins { text-decoration: none; white-space: pre-line; }
  del { color: var(--soft); }
  ins { font-weight: 600; }
</style>
