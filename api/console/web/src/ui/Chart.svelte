<!-- Bars over time, with both axes. A bar without a value is unknown. Readers get the title, and the page has the numbers in a table. -->
<script lang="ts">
  import { lang } from '../lib/words.svelte'

  type Props = { title: string; bars: { label: string; value?: number | undefined }[]; height?: number; unknown: string }
  let { title, bars, height = 110, unknown }: Props = $props()
  let width = $state(300)
  const [left, top, bottom] = [44, 8, 20]
  const peak = $derived(Math.max(2, ...bars.map((bar) => bar.value ?? 0)))
  /** The axis ends at a round number whose half is a whole one. */
  const most = $derived.by(() => {
    const unit = 2 * 10 ** Math.max(0, Math.floor(Math.log10(peak / 2)))
    return Math.ceil(peak / unit) * unit
  })
  const step = $derived(Math.max(1, width - left) / bars.length)
  const labelEvery = $derived(Math.ceil(76 / step))
  const findY = (value: number): number => top + (height - top - bottom) * (1 - value / most)
</script>

<div bind:clientWidth={width}>
  <svg role="img" aria-label={title} style:height="{height}px">
    {#each [0, most / 2, most] as tick (tick)}
      <path d="M{left} {findY(tick)}H{width}" />
      <text x={left - 6} y={findY(tick) + 4} text-anchor="end">{tick.toLocaleString(lang())}</text>
    {/each}
    {#each bars as { label, value }, i (i)}
      {const y = $derived(findY(value ?? most))}
      {const fromEnd = $derived(bars.length - 1 - i)}
      <rect class={{ unknown: value === undefined, last: !fromEnd }}
        x={left + step * (i + 0.1)} {y} width={step * 0.8} height={findY(0) - y}>
        <title>{label} · {value?.toLocaleString(lang()) ?? unknown}</title>
      </rect>
      {#if fromEnd % labelEvery === 0}
        <text x={Math.min(left + step * (i + 0.5), width - 3.5 * label.length)} y={height - 4} text-anchor="middle">{label}</text>
      {/if}
    {/each}
  </svg>
</div>

<style>
  svg { display: block; width: 100%; stroke: none; }
  path { stroke: var(--rule); stroke-width: 1; }
  text { fill: var(--soft); font-size: 11px; }
  rect { fill: var(--main); opacity: .45; }
  .last { opacity: 1; }
  .unknown { fill: var(--warn-back); opacity: 1; }
</style>
