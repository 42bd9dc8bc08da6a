<!-- How far an import is, and what it found. -->
<script lang="ts">
  import Change from '../lists/alerts/Change.svelte'
  import Fault from '../office/parts/Fault.svelte'
  import { number, t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import { countLines, type Finding, isHeld, isProtected, nameUnused } from './findings'
  import Findings from './Findings.svelte'
  import Gone from './Gone.svelte'
  import Holds from './Holds.svelte'
  import Plan from './Plan.svelte'
  import type { Run } from './run.svelte'
  import type { Upload } from './upload.svelte'

  type Props = { upload: Upload; run: Run; forgetFile: () => void }
  let { upload, run, forgetFile }: Props = $props()
  const { reading, kind, batch } = $derived(run.job)
  const isComplete = $derived(run.phase === 'checked' || run.phase === 'written')
  const unused = $derived(nameUnused(reading))
  const leftOut = $derived(run.problems.filter(isProtected))
  const leftOutLines = $derived(new Set(leftOut.map(({ line }) => line)))
  const problems = $derived(run.problems.filter(({ line }) => !leftOutLines.has(line)))
  const faults = $derived(problems.filter((problem) => !isHeld(problem)))
  const held = $derived(countLines(run.problems.filter(isHeld)))
</script>

{#snippet table(label: string, findings: Finding[])}
  {#if findings.length}
    <h3>{label}</h3>
    <Findings {label} {findings} />
  {/if}
{/snippet}

<section class="panel first" aria-labelledby="run">
  <h2 id="run">{t(`run.${run.phase}`)}</h2>
  <p class="file-name"><strong><bdi>{upload.file.name}</bdi></strong> {t('import.lines', { n: reading.count })}</p>
  {#if run.busy}
    <progress max={run.total} value={run.done} aria-labelledby="run"></progress>
    <p role="status">{t('run.progress', { done: number(run.done), total: number(run.total) })}</p>
    {#if run.sending.state === 'waiting'}<Note role="alert">{t('send.waiting')}</Note>{/if}
    <button type="button" onclick={() => run.stop()}>{t('run.stop')}</button>
  {:else}
    <Fault of={run.sending.problem} />
    {#if isComplete}
      <ul>
        <li>{t(run.phase === 'checked' ? 'run.good' : 'run.done', { n: run.good })}</li>
        {#if run.unchanged}<li>{t('run.unchanged', { n: run.unchanged })}</li>{/if}
        {#if faults.length}<li class="wrong">{t('run.bad', { n: countLines(faults) })}</li>{/if}
        {#if leftOut.length}<li>{t('run.protected', { n: leftOutLines.size })}</li>{/if}
        {#if held}<li class="wrong">{t('run.held', { n: held })}</li>{/if}
        {#if run.phase === 'checked' && run.good && run.departures?.withdrawal?.needs_confirmation}
          {@const { count, list_size } = run.departures.withdrawal}
          <li class="wrong">{t('leaving.many', { n: count, size: list_size })}</li>
        {/if}
        {#if run.memory}<li class:wrong={run.memory === 'lost'}>{t(`source.${run.memory}`)}</li>{/if}
        {#if reading.stale}<li class="wrong">{t('plan.stale')}</li>{/if}
        {#if run.refusedPhotos.length}<li class="wrong">{t('run.photos', { n: run.refusedPhotos.length })}</li>{/if}
        {#if countLines(run.warnings)}<li>{t('run.warned', { n: countLines(run.warnings) })}</li>{/if}
        {#if reading.skipped.length}<li>{t('import.skipped', { n: reading.skipped.length })}</li>{/if}
        {#if reading.unchosen}<li>{t('run.unchosen', { n: reading.unchosen })}</li>{/if}
        {#if unused.length}<li>{t('import.unused', { n: unused.length, names: unused.join(', ') })}</li>{/if}
      </ul>
      {#if reading.lines.some(({ id, entry }) => !id && entry?.status === 'draft')}<p>{t('run.drafts')}</p>{/if}
      {#if run.phase === 'checked'}<p>{t('run.nothing')}</p>{/if}
      <Holds {upload} {reading} />
      {#if run.withdrawn.length}
        <Note>
          {t('run.withdrawn', { n: run.withdrawn.length })}
          <button type="button" onclick={() => run.replaceWithdrawn()}>{t('run.anew')}</button>
        </Note>
      {/if}
    {:else if run.phase === 'stopped'}<p>{t('run.partly')}</p>{/if}
    {#if run.phase === 'written' || run.phase === 'stopped'}<p>{t('run.batch')} <code>{batch}</code></p>{/if}
    {#if run.phase === 'written'}<Change watch={run.alerts} />{/if}
    <div class="does">
      {#if run.phase === 'checked' && run.good && !reading.stale && !upload.sending.busy}
        <button type="button" class="main" onclick={() => run.write()}>{t(`run.write.${kind.name}`, { n: run.good })}</button>
      {:else if run.phase === 'stopped'}
        <button type="button" class="main" onclick={() => run.write()}>{t('run.resume')}</button>
      {:else if run.phase === 'ready'}
        <button type="button" class="main" onclick={() => run.check()}>{t('import.check')}</button>
      {:else if reading.settings && !reading.stale && !upload.sending.busy && run.memory !== 'kept'}
        <button type="button" onclick={() => run.rememberSettings()}>{t('source.keep')}</button>
      {/if}
      {#if run.phase === 'written'}<button type="button" onclick={forgetFile}>{t('run.another')}</button>
      {:else}<button type="button" onclick={() => (upload.run = null)}>{t('run.back')}</button>{/if}
      {#if isComplete && faults.length && reading.columns.length}
        <button type="button" aria-disabled={upload.sending.busy} onclick={() => upload.saveRejected(faults)}>
          {t('run.download')}
        </button>
      {/if}
    </div>
    <Fault of={upload.sending.problem} />
    {@render table(t('run.problems'), problems.filter(({ code }) => code !== 'held'))}
    {@render table(t('run.protected.title'), leftOut)}
    {@render table(t('run.photos.title'), run.refusedPhotos)}
    {@render table(t('run.warnings'), run.warnings)}
    {#if isComplete}
      <Gone {run} />
      <Plan {run} />
    {/if}
  {/if}
</section>
