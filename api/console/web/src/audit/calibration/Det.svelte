<script lang="ts">
  import { Card, number, type Schemas, t, Table } from '../../office/kit'
  import { type Curve, curves, decades, group, missed, ofHundred, oneIn } from './det'

  /** What a threshold costs: how often it takes strangers for one another, and how often it misses a person, per group. */
  let { report }: { report: Schemas['CalibrationReport'] } = $props()
  let width = $state(600)
  const [height, edge] = [300, { left: 58, right: 8, top: 12, bottom: 44 }]
  const now = $derived(report.operating_point)
  const all = $derived(curves(report))
  const points = $derived(all.flatMap((c) => c.points))
  // Both axes are logarithmic. From the more to the less tolerant, each step a tenth.
  const first = $derived(Math.floor(-Math.log10(Math.max(now.fmr, ...points.map((p) => p.fmr))) + 1e-9))
  const last = $derived(Math.ceil(-Math.log10(Math.min(now.fmr, ...points.map((p) => p.fmr))) - 1e-9))
  const shares = $derived(decades(points.map((p) => p.fnmr * 100).filter((n) => n > 0)))
  const x = (fmr: number) => edge.left + ((-Math.log10(fmr) - first) / (last - first)) * (width - edge.left - edge.right)
  /** Nobody missed lies at the foot, which has no place on such an axis. */
  function y(share: number) {
    const [low, high] = [shares[0]!, shares.at(-1)!]
    return height - edge.bottom - (Math.log(Math.max(share * 100, low) / low) / Math.log(high / low)) * (height - edge.top - edge.bottom)
  }
  const place = (p: Curve['points'][number]) => [x(p.fmr), y(p.fnmr)]
  /** Of the group that is missed most: how many of a hundred, and whether that is measured. */
  const expected = $derived.by(() => {
    const worst = all.reduce((a, b) => (missed(b, now.fmr) > missed(a, now.fmr) ? b : a))
    const n = ofHundred(missed(worst, now.fmr))
    return t(now.fmr > worst.points[0]!.fmr ? 'det.less' : now.fmr < worst.points.at(-1)!.fmr ? 'det.more' : 'det.about', { n })
  })
  const findPoint = (c: Curve, power: number) => c.points.find((p) => Math.abs(Math.log10(p.fmr) + power) < 1e-6)
  /** The powers of ten at which a group was measured. */
  const columns = $derived([1, 2, 3, 4, 5].filter((power) => all.some((c) => findPoint(c, power))))
  const thresholds = $derived(columns.map((power) => oneIn(10 ** -power)))
  // Four dashes and markers and three colours tell twelve curves apart.
  const dashes = ['none', '8 4', '3 4', '10 3 2 3']
  const markers = ['M-4 -4h8v8h-8z', 'M0 -5l5 9h-10z', 'M0 -5l5 5l-5 5l-5 -5z', 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0']
  const colours = ['var(--main)', 'var(--ink)', 'var(--line)']
</script>

{#snippet curve(i: number, line: number[][], marks: number[][])}
  <path stroke={colours[i % 3]} stroke-dasharray={dashes[i % 4]} d="M{line.join('L')}" />
  {const marker = $derived(markers[(i + Math.floor(i / 4)) % 4])}
  {#each marks as mark, m (m)}<path stroke={colours[i % 3]} fill="var(--card)" transform="translate({mark})" d={marker} />{/each}
{/snippet}

<Card title={t('det.title')}>
  <figure bind:clientWidth={width}>
    <svg style:height="{height}px" role="img" aria-label="{t('det.title')}. {t('plot.below')}">
      <text transform="translate(12 {(height - edge.bottom) / 2}) rotate(-90)" text-anchor="middle">{t('det.table')}</text>
      <text x={width - edge.right} y={height - 4} text-anchor="end">{t('det.across')}</text>
      {#each shares as n (n)}
        <path class="rule" d="M{edge.left} {y(n / 100)}H{width - edge.right}" />
        <text x={edge.left - 8} y={y(n / 100) + 4} text-anchor="end">{n === shares[0] ? '≤' : ''}{number(n)}</text>
      {/each}
      {#each Array.from({ length: last - first + 1 }, (_, i) => 10 ** (first + i)) as n (n)}
        <path class="rule" d="M{x(1 / n)} {edge.top}V{height - edge.bottom}" />
        {#if n < 10 ** last}<text x={x(1 / n)} y={height - 24} text-anchor="middle">{number(n)}</text>{/if}
      {/each}
      <path class="now" d="M{x(now.fmr)} {edge.top}V{height - edge.bottom}" />
      {#each all as c, i (c.group)}
        {@render curve(i, c.points.map(place), columns.flatMap((power) => findPoint(c, power) ?? []).map(place))}
      {/each}
    </svg>
    <ul class="legend">
      {#each all as c, i (c.group)}
        <li><svg viewBox="-16 -8 32 16" aria-hidden="true">{@render curve(i, [[-16, 0], [16, 0]], [[0, 0]])}</svg> {group(c.group)}</li>
      {/each}
      <li><svg viewBox="-16 -8 32 16" aria-hidden="true"><path class="now" d="M0 -8V8" /></svg> {t('det.now')}</li>
    </ul>
  </figure>
  <p>{t('det.list', { n: number(now.gallery_size), strangers: number(Math.round(1 / now.fmr)) })} {expected}</p>
  {#if !report.det?.length}<p class="hint">{t('det.few')}</p>{/if}
  <details>
    <summary>{t('det.table')}</summary>
    <Table label={t('det.table')} heads={[t('calibration.group'), t('det.mates'), t('det.strangers'), ...thresholds]} rows={all}
      key={(c) => c.group ?? ''} none="">
      {#snippet row(c)}
        <th scope="row">{group(c.group)}</th>
        <td>{number(c.mated_pairs)}</td>
        <td>{number(c.impostor_pairs)}</td>
        {#each columns as power (power)}{const p = $derived(findPoint(c, power))}<td>{p ? ofHundred(p.fnmr) : '–'}</td>{/each}
      {/snippet}
    </Table>
    <p class="hint">{t('det.table.help')}</p>
  </details>
</Card>

<style>
  figure { margin: 0; }
  figure > svg { display: block; width: 100%; }
  text { fill: var(--soft); stroke: none; font-size: 12px; }
  .rule { stroke: var(--rule); stroke-width: 1; }
  .now { stroke: var(--warn); stroke-width: 3; }
  .legend { display: flex; flex-wrap: wrap; gap: .2rem 1.2rem; padding: 0; list-style: none; }
  .legend svg { width: 2rem; }
</style>
