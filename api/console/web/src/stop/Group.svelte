<!-- One group of the queue under its count. -->
<script lang="ts">
  import { ChevronDown } from 'lucide'
  import { findStopId } from '../referral/standing'
  import { Icon, type Schemas } from '../shell/kit'
  import Row from './Row.svelte'
  import type { Group } from './triage'
  import { t } from './words'

  // opened is the id of the stop whose page is open.
  let { group, records, opened }: { group: Group | 'elsewhere'; records: Schemas['Adjudication'][]; opened?: string } = $props()
  /** However many releases there are, those who wait stay in view. Each release that is noted brings the next. */
  const mostReleases = 2
  let showsAll = $state(false)
  const shown = $derived(group === 'release' && !showsAll ? records.slice(0, mostReleases) : records)
</script>

{#if records.length}
  <h2>{t(`queue.group.${group}`, { n: records.length })}</h2>
  <ul>{#each shown as a (a.id)}<li><Row of={a} open={findStopId(a) === opened} /></li>{/each}</ul>
  {#if shown.length < records.length}
    <button type="button" class="quiet" onclick={() => (showsAll = true)}>
      <Icon of={ChevronDown} />{t('queue.releases.more', { n: records.length - shown.length })}
    </button>
  {/if}
{/if}

<style>
  h2 { margin: var(--pad) var(--gap) .2rem; font-size: .92rem; line-height: 1.25; }
  ul { margin: 0; padding: 0; list-style: none; }
  li + li { border-top: 1px solid var(--rule); }
  button { min-height: 44px; font-size: var(--text-small); }
</style>
