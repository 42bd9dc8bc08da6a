<!-- The links from the centre to a column of units beside it, or to a row below it. A link that carries nothing now is dashed. -->
<script lang="ts">
  import { isTroubled, type Unit } from './units'

  let { units, isDown = false }: { units: Pick<Unit, 'tone' | 'isLinked'>[]; isDown?: boolean } = $props()

  /** Draws in a square of 100, which is stretched over the gap. The units share its far side equally. */
  function drawWire(index: number): string {
    const end = (100 * (index + 0.5)) / units.length
    if (!isDown) return `M0 50C50 50 50 ${end} 100 ${end}`
    return units.length > 1 ? `M25 0V35H${end}V100` : 'M25 0V100'
  }
</script>

<div>
  <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    {#each units as unit, i (i)}
      <path d={drawWire(i)} data-tone={isTroubled(unit) ? unit.tone : 'plain'} data-linked={!!unit.isLinked} />
    {/each}
  </svg>
</div>

<style>
  div { position: relative; flex: none; min-height: 1.5rem; }
  svg { position: absolute; width: 100%; height: 100%; overflow: visible; }
  path { fill: none; stroke: var(--tone); stroke-width: 1.5; vector-effect: non-scaling-stroke; }
  [data-linked='false'] { stroke-dasharray: 3 3; }
</style>
