<script lang="ts">
  import { Note, type Schemas, t } from '../../office/kit'
  import InFavour from '../../stop/InFavour.svelte'
  import Marks from '../../stop/Marks.svelte'
  import { describeCall, describePlace, nameWhereabouts } from '../stops'

  // Who waits or is held. With `named`, the stops are on several entries.
  let { stops, named = false }: { stops: Promise<Schemas['StopList']>; named?: boolean } = $props()
</script>

{#await stops}
  <p>{t('stops.reading')}</p>
{:then { items, hidden }}
  {#each items as stop (stop.id)}
    <Note>
      <strong>{nameWhereabouts(stop)}</strong> · {describePlace(stop)}
      {#if named}· <bdi>{stop.entry_name ?? stop.entry_id}</bdi>{/if}
      {#if stop.measure && stop.held}· {t(`measure.${stop.measure}`)}{/if}
      {#if stop.calls_owner}· {describeCall(stop)}{/if}
      {#if stop.held_twice}<br /><strong>{t('stops.twice')}</strong>{/if}
      <InFavour lines={stop.in_favour} />
    <Marks of={stop.warnings} />
    </Note>
  {/each}
  {#if hidden}<Note>{t('stops.hidden', { n: hidden })}</Note>
  {:else if !items.length}<p>{t(named ? 'stops.nobody' : 'stops.none')}</p>{/if}
{:catch}
  <Note>{t('stops.failed')}</Note>
{/await}
