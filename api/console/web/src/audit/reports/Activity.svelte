<!-- What came of the searches: over time, or in one month by post. -->
<script lang="ts">
  import {
    answer, api, Card, Chart, date, Input, listed, moment, Note, number, Reading, type Schemas, session, Shown, t, Table,
  } from '../../office/kit'
  import Month from './Month.svelte'

  let { isMonthly }: { isMonthly: boolean } = $props()
  let period = $state<'month' | 'year'>('month')
  let post = $state('')
  /** Whoever may see exact counts gets them, unless they ask for the ones that may be published. */
  const mayBeExact = session.may('statistics.exact')
  let rounded = $state(!mayBeExact)
  const query = $derived({ period: isMonthly ? 'month' : period, exact: !rounded || undefined })
  const readNumbers = () => answer(api.GET('/v1/statistics', { params: { query } })) as Promise<Schemas['Statistics']>
  const numbers = new Reading(async () => ({ by: query.period, ...(await readNumbers()) }))
  $effect(() => void numbers.look())

  const step = $derived(numbers.value?.rounded_to ?? 1)
  const all = $derived(numbers.value?.rows ?? [])
  const rows = $derived(all.filter((r) => (post ? !r.all_posts && (r.post ?? '–') === post : r.all_posts)))
  const posts = $derived([...new Set(all.filter((r) => !r.all_posts).map((r) => r.post ?? '–'))].sort().map((p) => [p, p] as const))
  const counts = ['searches', 'leads', 'confirmed', 'not_same_person'] as const
  const heads = $derived((['period', ...counts, 'overruled', 'open'] as const).map((column) => t(`figures.${column}`)))

  /** One bar for each period of the last twelve months, also if it had no search. */
  function listBars(count: (typeof counts)[number], by: string) {
    const now = new Date(session.nodeNow)
    const starts = Array.from({ length: 12 }, (_, i) => new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - 11 + i)))
    const periods = new Set(starts.map((start) => start.toISOString().slice(0, by === 'year' ? 4 : 7)))
    const shorten = (one: string) => date(by === 'year' ? one : one.slice(2))
    return [...periods].map((one) => ({ label: shorten(one), value: rows.find((r) => r.period === one)?.[count] ?? 0 }))
  }

  /** Of the leads that people decided on, how many they found to be somebody else. */
  function describeOverruled({ confirmed, not_same_person: others }: Schemas['StatisticsRow']) {
    if (step === 1 ? !confirmed && !others : !confirmed || !others) return '–'
    return (step === 1 ? '' : '≈ ') + t('figures.ofhundred', { n: number(Math.round((100 * others) / (confirmed + others))) })
  }

  /** Writes a sum of counts. A rounded one is marked, and a rounded 0 is written as the range that it stands for. */
  function format(...parts: number[]) {
    const sum = parts.reduce((a, b) => a + b)
    if (step === 1) return number(sum)
    return sum ? `≈\u00a0${number(sum)}` : `0–${parts.length * Math.floor(step / 2)}`
  }
</script>

<div class="does beside">
  {#if !isMonthly}
    <Input label={t('figures.period')} at="/period" bind:value={period}
      options={[['month', t('figures.month')], ['year', t('figures.year')]]} />
    <Input label={t('post')} at="/post" bind:value={post} options={[['', t('post.all')], ...posts]} />
  {/if}
  {#if mayBeExact}<label class="check"><input type="checkbox" bind:checked={rounded} /> {t('figures.publish')}</label>{/if}
</div>
<Shown of={numbers}>
  {#snippet children({ by, nodes, by_service: services = [] })}
    {const late = $derived(nodes.filter((n) => !n.complete).map((n) => `${n.name} (${n.counted_until ? moment(n.counted_until) : '–'})`))}
    {const precision = $derived(step === 1 ? t('figures.exact') : t('figures.rounded', { n: step }))}
    {const caveats = $derived(late.length ? [precision, t('figures.late', { nodes: listed(late) })] : [precision])}
    {#if isMonthly}
      <Month all={by === 'month' ? all : []} {services} isExact={step === 1} {caveats} {format} />
    {:else}
      <Note tone={late.length ? 'warn' : 'calm'}>{step > 1 ? '≈ ' : ''}{caveats.join(' ')}</Note>
      <div class="halves">
        {#each counts as count (count)}
          {const title = $derived(t(`figures.${count}`))}
          <Card {title}><Chart {title} bars={listBars(count, by)} unknown={t('unknown')} /></Card>
        {/each}
      </div>
      <Table label={t('figures.title')} {heads} rows={[...rows].reverse()} key={(r) => r.period} none={t('figures.none')}>
        {#snippet row(r)}
          <th scope="row">
            {date(r.period)} {#if r.running}<span class="note">{t('figures.running')}</span>{/if}
            {#if r.specimens}<span class="note">{t('today.specimens', { n: r.specimens })}</span>{/if}
          </th>
          {#each counts as count (count)}<td>{format(r[count])}</td>{/each}
          <td>{describeOverruled(r)}</td>
          <td>{format(r.possible, r.inconclusive)}</td>
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Shown>
