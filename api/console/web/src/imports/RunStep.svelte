<!-- The last two steps: the plan, and what came of writing it. -->
<script lang="ts">
  import Change from '../list/alerts/Change.svelte'
  import { Card, Fault, Note, number, Progress, t } from '../office/kit'
  import { countLines, isHeld, isUnwanted, makeRowNamer, nameColumns } from './findings'
  import Findings from './Findings.svelte'
  import Gone from './Gone.svelte'
  import Holds from './Holds.svelte'
  import Plan from './Plan.svelte'
  import type { Run } from './run.svelte'
  import Undo from './Undo.svelte'
  import type { Upload } from './upload.svelte'

  let { upload, run, forgetFile }: { upload: Upload; run: Run; forgetFile: () => void } = $props()
  const { reading, kind, batch, label } = $derived(run.job)
  const isComplete = $derived(run.phase === 'checked' || run.phase === 'written')
  const isCurrent = $derived(!reading.stale && !upload.sending.busy)
  const [unused, kept] = $derived([nameColumns(reading, 'unused'), nameColumns(reading, 'kept')])
  const leftOut = $derived(run.problems.filter(isUnwanted))
  const leftOutLines = $derived(new Set(leftOut.map(({ line }) => line)))
  const faults = $derived(run.problems.filter((problem) => !leftOutLines.has(problem.line) && !isHeld(problem)))
  const held = $derived(run.problems.filter(isHeld))
  const hasUnstated = $derived(run.stated.length < (reading.withdrawal?.count ?? 0))
  const stillWanted = $derived(run.departures?.open.length ?? 0)
  const isFinished = $derived(!stillWanted && !countLines(faults) && !held.length)
  const stage = $derived(run.phase === 'written' && !isFinished ? 'unfinished' : run.phase)
  const persons = $derived(new Map(reading.plan?.map(({ line, names }) => [line, names?.[0]?.full])))
  /** The run that was undone here. */
  let undone = $state.raw<Run>()
  let undo = $state<Undo>()
  let plan = $state<Plan>()
</script>

<Card title={t(undone === run ? 'change.undo' : `run.${stage}`)}>
  <Undo bind:this={undo} {kind} changed={() => (undone = run)} />
  {#if run.busy}
    {const text = $derived(t('run.progress', { done: number(run.done), total: number(run.total) }))}
    <Progress {text} done={run.done} total={run.total} stop={() => run.stop()} />
    {#if run.sending.state === 'waiting'}<Note role="alert">{t('send.waiting')}</Note>{/if}
  {:else if undone === run}<button type="button" class="main" onclick={forgetFile}>{t('import.other')}</button>
  {:else}
    <Fault of={run.sending.problem ?? upload.sending.problem} />
    {#if isComplete}
      <ul>
        <li><strong>{t(run.phase === 'checked' ? 'run.good' : 'run.done', { n: run.good })}</strong></li>
        {#if reading.recalled}<li>{t('run.list', { name: reading.source! })}</li>{/if}
        {#if stillWanted && run.phase === 'written'}<li class="wrong">{t('run.wanted', { n: stillWanted })}</li>{/if}
        {#if run.stated.length && run.phase === 'checked'}<li>{t('run.stated', { n: run.stated.length })}</li>{/if}
        {#if run.unchanged}<li>{t('run.unchanged', { n: run.unchanged })}</li>{/if}
        {#if faults.length}<li class="wrong">{t('run.bad', { n: countLines(faults) })}</li>{/if}
        {#if leftOut.length}<li>{t('run.unwanted', { n: leftOutLines.size })}</li>{/if}
        {#if held.length}<li class="wrong">{t('run.held', { n: countLines(held) })}</li>{/if}
        {#if run.memory === 'lost'}<li class="wrong">{t('source.lost')}</li>
        {:else if run.memory && !isFinished}<li>{t('run.task')}</li>{/if}
        {#if run.refusedPhotos.length}<li class="wrong">{t('run.photos', { n: run.refusedPhotos.length })}</li>{/if}
        {#if reading.unchosen}<li>{t('run.unchosen', { n: reading.unchosen })}</li>{/if}
        {#if unused.length}<li>{t('import.unused', { n: unused.length, names: unused.join(', ') })}</li>{/if}
        {#if kept.length}<li>{t('import.kept', { names: kept.join(', ') })}</li>{/if}
        {#if reading.lines.some(({ id, entry }) => !id && entry?.status === 'draft')}<li>{t('run.drafts')}</li>{/if}
      </ul>
      {#if reading.stale}<Note>{t('plan.stale')}</Note>{/if}
      {#if run.phase === 'checked' && run.good && reading.withdrawal?.needs_confirmation && hasUnstated}
        <Note>{t('leaving.many', { n: reading.withdrawal.count, size: reading.withdrawal.list_size })}</Note>
      {/if}
      {#if run.withdrawn.length}
        <Note>{t('run.withdrawn', { n: run.withdrawn.length })}</Note>
        <button onclick={() => run.replaceWithdrawn()}>{t('run.anew')}</button>
      {/if}
    {:else if run.phase === 'stopped'}<Note>{t('run.partly')}</Note>{/if}
    <div class="does">
      {#if run.phase === 'checked' && (run.good || run.stated.length || reading.settings) && isCurrent}
        <button class={{ main: !reading.holds?.length }} onclick={() => run.write()}>
          {#if run.good}{t(`run.write.${kind.name}`, { n: run.good })}
          {:else}{run.stated.length ? t('many.write.end', { n: run.stated.length }) : t('run.record')}{/if}
        </button>
      {:else if run.phase === 'stopped'}<button class="main" onclick={() => run.write()}>{t('run.resume')}</button>
      {:else if run.phase === 'ready'}<button class="main" onclick={() => run.check()}>{t('import.check')}</button>
      {:else if run.memory === 'lost'}
        <button class="main" onclick={() => run.rememberSettings()}>{t('source.keep')}</button>
      {/if}
      {#if run.phase !== 'written'}<button onclick={() => (upload.run = null)}>{t('run.back')}</button>{/if}
      {#if isComplete && faults.length && reading.columns.length}
        <button aria-disabled={upload.sending.busy} onclick={() => upload.saveRejected(faults)}>{t('run.download')}</button>
      {/if}
      <button class={run.phase === 'written' ? '' : 'quiet'} onclick={forgetFile}>{t('import.other')}</button>
      {#if run.hasBegun}<button class="quiet" onclick={() => undo?.ask(batch, label)}>{t('undo.this')}</button>{/if}
    </div>
    {#if run.phase === 'written'}<Change watch={run.alerts} />{/if}
  {/if}
</Card>
{#if !run.busy && undone !== run}
  {#if isComplete}
    <Holds {upload} {reading} showLines={(lines) => plan?.show(lines)} />
    {#if run.departures}
      <Gone departures={run.departures} isWritten={run.phase === 'written'} nameRows={makeRowNamer(reading)}
        changed={() => run.closeDepartures()} />
    {/if}
  {/if}
  <Findings names={run.names} {persons} kinds={[
    [t('run.problems'), 'danger', faults], [t('plan.held'), 'warn', held.filter(({ code }) => code !== 'held')],
    [t('run.photos.title'), 'warn', run.refusedPhotos], [t('run.warnings'), 'warn', run.warnings],
    [t('plan.left_out'), 'plain', [...leftOut, ...reading.skipped]],
  ]} />
  {#if isComplete}<Plan bind:this={plan} {run} />{/if}
{/if}
