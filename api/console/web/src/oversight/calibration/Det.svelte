<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import Table from '../../office/parts/Table.svelte'
  import { number, t } from '../../office/words'
  import { type Curve, curves, group, missed } from './det'
  import { dashes, decades, edge, forms } from './plot'

  /** What a threshold costs: how often it takes strangers for one another, and how often it misses a person, per group, as measured. */
  let { report }: { report: Schemas['CalibrationReport'] } = $props()
  let width = $state(600)
  const height = 300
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
  const ofHundred = (share: number) => number(Math.round(share * 1000) / 10)
  /** Of the group that is missed most: how many of a hundred, and whether that is measured. */
  const expected = $derived.by(() => {
    const worst = all.reduce((a, b) => (missed(b, now.fmr) > missed(a, now.fmr) ? b : a))
    const n = ofHundred(missed(worst, now.fmr))
    return t(now.fmr > worst.points[0]!.fmr ? 'det.less' : now.fmr < worst.points.at(-1)!.fmr ? 'det.more' : 'det.about', { n })
  })
  /** The columns of the table: each tenth that somebody has a point at. */
  const columns = $derived([1, 2, 3, 4, 5].filter((n) => points.some((p) => near(p.fmr, n))))
  const near = (fmr: number, n: number) => Math.abs(Math.log10(fmr) + n) < 1e-6
  const at = (c: Curve, n: number) => c.points.find((p) => near(p.fmr, n))
  /** There are four colours. A curve that repeats one gets another dash and marker, so that the two can be told apart. */
  const choosePattern = (curve: number): number => (curve + Math.floor(curve / 4)) % 4
</script>

<figure class="plot" bind:clientWidth={width}>
  <figcaption>{t('det.title')}</figcaption>
  <svg {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label="{t('det.title')}. {t('plot.below')}">
    {#each shares as n (n)}<path class="grid-line" d="M{edge.left} {y(n / 100)}H{width - edge.right}" /><text x={edge.left - 8} y={y(n / 100) + 5} text-anchor="end">{number(n)}</text>{/each}
    {#each { length: last - first + 1 } as _, i (i)}<path class="grid-line" d="M{x(10 ** -(first + i))} {edge.top}V{height - edge.bottom}" /><text x={x(10 ** -(first + i))} y={height - 20} text-anchor={i === last - first ? 'end' : 'middle'}>{number(10 ** (first + i))}</text>{/each}
    <path class="now" d="M{x(now.fmr)} {edge.top}V{height - edge.bottom}" />
    {#each all as c, i (c.group)}
      {@const dash = dashes[choosePattern(i)]}
      <path class="line-{i % 4}" stroke-dasharray={dash} d="M{c.points.map((p) => `${x(p.fmr)} ${y(p.fnmr)}`).join('L')}" />
      {#each c.points.filter((p) => [1, 2, 3, 4, 5].some((n) => near(p.fmr, n))) as p (p.fmr)}<path class="point line-{i % 4}" transform="translate({x(p.fmr)} {y(p.fnmr)})" d={forms[choosePattern(i)]} />{/each}
    {/each}
  </svg>
  <ul class="legend">
    {#each all as c, i (c.group)}<li><svg class="line-{i % 4}" viewBox="-16 -8 32 16" aria-hidden="true"><path stroke-dasharray={dashes[choosePattern(i)]} d="M-16 0H16" /><path class="point" d={forms[choosePattern(i)]} /></svg>{group(c.group)}</li>{/each}
    <li><svg class="now" viewBox="-16 -8 32 16" aria-hidden="true"><path d="M0 -8V8" /></svg>{t('det.now')}</li>
  </ul>
  <p class="hint">{t('det.axes')}{#if !report.det?.length}{' '}{t('det.few')}{/if}</p>
</figure>
<p>{t('det.list', { n: number(now.gallery_size), strangers: number(Math.round(1 / now.fmr)) })} {expected}</p>
<h3>{t('det.table')}</h3>
<Table label={t('det.table')} heads={[t('calibration.group'), t('det.mates'), t('det.strangers'), ...columns.map((n) => t('figures.onein', { n: number(10 ** n) }))]} rows={all} key={(c) => c.group ?? ''} none="">
  {#snippet row(c)}
    <th scope="row">{group(c.group)}</th>
    <td>{number(c.mated_pairs)}</td>
    <td>{number(c.impostor_pairs)}</td>
    {#each columns as n (n)}{@const p = at(c, n)}<td>{p ? ofHundred(p.fnmr) : '–'}</td>{/each}
  {/snippet}
</Table>
<p class="hint">{t('det.table.help')}</p>
