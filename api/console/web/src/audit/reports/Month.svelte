<!-- One month by post and by service, on one page to print or to download. -->
<script lang="ts">
  import { answer, api, country, date, Fault, Input, lang, moment, type Schemas, Sending, session, t, Table } from '../../office/kit'
  import { save } from '../log/save'
  import { makePrinter, monthStyle } from './pages'

  type Row = Schemas['StatisticsRow']
  /** caveats say whether the counts are rounded, and whose searches are missing. */
  type Props = { all: Row[]; services: Row[]; isExact: boolean; caveats: string[]; format: (count: number) => string }
  let { all, services, isExact, caveats, format }: Props = $props()

  const months = $derived(all.filter((r) => r.all_posts && !r.travellers_unknown).map((r) => r.period).reverse())
  let chosen = $state('')
  const month = $derived(chosen || (months[0] ?? ''))
  /** A post has a row for each of its services, and one for their sum if there are several. */
  const rows = $derived(all.filter((r) => r.period === month).flatMap((sum) => {
    const own = services.filter((r) => r.period === month && r.post === sum.post && r.all_posts === sum.all_posts)
    const named = own.map((r) => ({ ...r, service: r.service ?? t('monthly.unrecorded') }))
    return named.length === 1 ? named : [...named, { ...sum, service: t('monthly.services') }]
  }))
  const title = $derived(`${t('monthly.title')} · ${date(month)}${rows[0]?.running ? ` (${t('figures.running')})` : ''}`)
  const kinds = ['referred', 'cleared', 'hits', 'arrests'] as const
  const heads = $derived([
    t('post'), t('account.service'), t('today.searches'), ...kinds.map((kind) => t(`monthly.${kind}`)),
  ])
  const letterhead = $derived([session.me?.country && country(session.me.country), session.me?.authority].filter(Boolean).join(' · '))
  const readAt = session.nodeNow
  const notes = $derived([t('monthly.help'), ...caveats, t('monthly.made', { at: moment(readAt) })])
  const namePost = (r: Row): string => (r.all_posts ? t('post.all') : (r.post ?? '–'))
  const listCounts = (r: Row): number[] => [r.searches, ...kinds.map((kind) => r.travellers?.[kind] ?? 0)]

  let sheet = $state<HTMLElement>()
  const print = makePrinter()

  const sending = new Sending()
  async function saveMonth(): Promise<void> {
    const query = { month, exact: isExact || undefined, format: 'xlsx', language: lang() } as const
    const file = await sending.run(query, (_, signal) => answer(api.GET('/v1/statistics', { params: { query }, parseAs: 'blob', signal })))
    if (file) save(file, `vigie-${query.month}.xlsx`)
  }
</script>

{#if month}
  <section class="panel">
    <div class="does beside">
      <Input label={t('figures.period')} at="/month" bind:value={() => month, (next) => (chosen = next)}
        options={months.map((one) => [one, date(one)] as const)} />
      <button type="button" class="main" onclick={() => print(monthStyle + sheet?.innerHTML)}>{t('monthly.print')}</button>
      <button type="button" onclick={saveMonth}>{t('monthly.save')}</button>
    </div>
    <Fault of={sending.problem} />
    <div bind:this={sheet}>
      <p><bdi>{letterhead}</bdi></p>
      <h2>{title}</h2>
      <Table label={t('monthly.title')} {heads} {rows} key={(r) => `${r.all_posts} ${r.post} ${r.service}`} none="">
        {#snippet row(r)}
          <th scope="row"><bdi>{namePost(r)}</bdi></th>
          <th scope="row"><bdi>{r.service}</bdi></th>
          {#each listCounts(r) as count, i (i)}<td>{format(count)}</td>{/each}
        {/snippet}
      </Table>
      <p class="hint">{notes.join(' ')}</p>
      <p hidden>{t('monthly.sign')}</p>
    </div>
  </section>
{:else}<p class="hint">{t('figures.none')}</p>{/if}
