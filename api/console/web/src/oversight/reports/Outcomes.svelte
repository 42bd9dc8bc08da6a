<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { date } from '../../lib/words.svelte'
  import { number, t } from '../../office/words'
  import { edge, steps } from '../calibration/plot'

  /** What became of the leads, period by period. */
  type Row = Schemas['StatisticsRow']
  let { rows }: { rows: Row[] } = $props()
  let width = $state(600)
  const height = 220
  const most = 12
  const shown = $derived([...rows].sort((a, b) => a.period.localeCompare(b.period)).slice(-most))
  const kinds = [['confirmed', (r: Row) => r.confirmed], ['other', (r: Row) => r.not_same_person], ['open', (r: Row) => r.possible + r.inconclusive]] as const
  const fill = (kind: string) => (kind === 'other' ? 'url(#hatched)' : undefined)
  const sum = (r: Row) => kinds.reduce((n, [, of]) => n + of(r), 0)
  const counts = $derived(steps(Math.max(...shown.map(sum))))
  const y = (n: number) => height - edge.bottom - (n / counts.at(-1)!) * (height - edge.top - edge.bottom)
  const room = $derived((width - edge.left - edge.right) / shown.length)
  const broad = $derived(Math.min(room * 0.7, 64))
  /** The parts of a bar, from the ground up. */
  function parts(r: Row) {
    let from = 0
    return kinds.map(([kind, of]) => ({ kind, from, to: (from += of(r)) }))
  }
</script>

<figure class="plot" bind:clientWidth={width}>
  <figcaption>{t('outcomes.title')}</figcaption>
  <svg {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label="{t('outcomes.title')}. {t('plot.below')}">
    <defs><pattern id="hatched" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path d="M0 0V6" /></pattern></defs>
    {#each counts as n (n)}<path class="grid-line" d="M{edge.left} {y(n)}H{width - edge.right}" /><text x={edge.left - 8} y={y(n) + 5} text-anchor="end">{number(n)}</text>{/each}
    {#each shown as r, i (r.period)}
      {@const left = edge.left + room * i + (room - broad) / 2}
      {#each parts(r) as p (p.kind)}{#if p.to > p.from}<rect class={p.kind} fill={fill(p.kind)} x={left} width={broad} y={y(p.to)} height={y(p.from) - y(p.to)} />{/if}{/each}
      <text x={left + broad / 2} y={height - 20} text-anchor="middle">{room > 90 ? date(r.period) : r.period.slice(-2)}</text>
    {/each}
  </svg>
  <ul class="legend">{#each kinds as [kind] (kind)}<li><svg viewBox="0 0 32 16" aria-hidden="true"><rect class={kind} fill={fill(kind)} x="1" y="1" width="30" height="14" /></svg>{t(`figures.${kind}`)}</li>{/each}</ul>
</figure>
