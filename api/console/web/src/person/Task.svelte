<!-- The page's one banner: the owner's most urgent task or, without any, why the open warrant stops nobody. -->
<script lang="ts">
  import { CircleOff, Lock } from 'lucide'
  import { awaitsActivation } from '../list/alerts/counts'
  import { advice, Banner, type Schemas, t, to } from '../office/kit'
  import type Acts from './Acts.svelte'
  import { describePlace, locateStop } from './stops'
  import { mayChange, type Wanted } from './wanted.svelte'

  let { wanted, entry, acts }: { wanted: Wanted; entry: Schemas['Entry']; acts: Acts } = $props()
  const task = $derived(wanted.story.value?.tasks[0])
  const stops = $derived(wanted.story.value?.stops.filter(({ id }) => task?.stop_ids.includes(id)) ?? [])
  /** The warrants that wait to be closed or kept. They are offered in turn, but not while two travellers may be held as this person. */
  const isInDoubt = $derived(task?.kind === 'held_twice' || task?.kind === 'ask_authority')
  const closing = $derived(isInDoubt ? undefined : wanted.story.value?.tasks.find(({ kind }) => kind === 'end_or_keep'))
  const pending = $derived(wanted.warrants.filter((e) => closing?.entry_ids.includes(e.id) && mayChange(e)))
  const hasEnded = $derived(entry.status === 'withdrawn' || entry.status === 'expired')
</script>

<div class="task">
  {#if task}
    <Banner tone={task.urgent ? 'danger' : 'calm'} icon={task.urgent ? undefined : Lock} isAlert={task.urgent}>
      <div>
        <h2>{stops.map((stop) => `${advice(stop.title)} · ${describePlace(locateStop(stop))}`).join(' ; ') || t('today.tasks')}</h2>
        <p>{advice(task.text)} {#if pending.length > 1}{t('person.pending', { n: pending.length })}{/if}</p>
      </div>
      {#if pending[0]}
        {const { id, case_reference: reference } = $derived(pending[0])}
        <button type="button" onclick={() => acts.ask('end', id)}>{t('person.close', { reference })}</button>
        <a class="button quiet" href={to('entries', `due/${id}`)}>{t('person.keep')}</a>
      {:else if task.kind === 'list_again' && task.entry_ids.includes(entry.id) && mayChange(entry)}
        <button type="button" onclick={() => acts.ask('relist')}>{t('relist.go')}</button>
      {/if}
    </Banner>
  {:else if hasEnded || awaitsActivation(entry)}
    <Banner tone={hasEnded ? 'plain' : 'warn'} icon={hasEnded ? CircleOff : undefined}>
      <div>
        <h2>{entry.end_kind ? `${entry.case_reference} · ${t(`end.${entry.end_kind}`)}` : t('entry.inactive')}</h2>
        {#if entry.withdrawn_reason}<p>{t('entry.withdrawn', { reason: entry.withdrawn_reason })}</p>{/if}
        {#if wanted.inForce.length}<p>{t('person.still')}</p>{/if}
      </div>
      {#if entry.merged_into}<a class="button" href={to('entries', entry.merged_into)}>{t('merge.open')}</a>{/if}
    </Banner>
  {/if}
</div>

<style>
  .task :global(.outcome > div) { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap); }
  .task :global(.outcome > div > div) { flex: 1 1 18rem; overflow-wrap: anywhere; }
  .task :global(.outcome) { margin-bottom: var(--gap); }
  .task h2 { font-size: var(--text-heading); }
  .task :is(button, .button) { margin: 0; }
  .task .quiet { color: inherit; text-decoration: underline; }
</style>
