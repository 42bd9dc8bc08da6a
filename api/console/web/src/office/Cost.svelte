<!-- Shows the cost of a change inside the question that precedes it. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import type { Schemas } from '../lib/api'
  import { describeCost, readCost } from './cost'
  import { t } from './words'

  let { change }: { change: Schemas['PlannedChange'] } = $props()
  const namesStops = $derived(!!(change.erase ?? change.remove_partner ?? change.remove_post ?? change.remove_member ?? change.stolen))
  const reading = untrack(() => readCost(change))
</script>

<div aria-live="polite">
  {#await reading}
    <p>{t('stops.reading')}</p>
  {:then cost}
    {#each describeCost(cost) as line, i (i)}<p><strong><bdi>{line}</bdi></strong></p>{/each}
    {#if namesStops && cost.irreversible && !cost.stops && !cost.hidden_stops && !cost.incomplete}<p>{t('stops.nobody')}</p>{/if}
  {/await}
</div>
