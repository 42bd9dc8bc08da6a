<!-- One month by post, on one page to print or to download. -->
<script lang="ts">
  import { country, date, Input, lang, moment, type Schemas, session, t, Table } from '../../office/kit'
  import { save } from '../log/save'
  import { makePrinter, monthStyle, writeCSV } from './pages'

  type Row = Schemas['StatisticsRow']
  /** caveats say whether the counts are rounded, and whose searches are missing. */
  let { all, caveats, format }: { all: Row[]; caveats: string[]; format: (count: number) => string } = $props()

  const months = $derived(all.filter((r) => r.all_posts && !r.travellers_unknown).map((r) => r.period).reverse())
  let chosen = $state('')
  const month = $derived(chosen || (months[0] ?? ''))
  const rows = $derived(all.filter((r) => r.period === month).sort((a, b) => Number(a.all_posts) - Number(b.all_posts)))
  const title = $derived(`${t('monthly.title')} · ${date(month)}${rows[0]?.running ? ` (${t('figures.running')})` : ''}`)
  const kinds = ['referred', 'cleared', 'hits', 'arrests'] as const
  const heads = $derived([t('account.post'), t('figures.searches'), ...kinds.map((kind) => t(`monthly.${kind}`))])
  const letterhead = $derived([session.me?.country && country(session.me.country), session.me?.authority].filter(Boolean).join(' · '))
  const readAt = session.nodeNow
  const notes = $derived([t('monthly.help'), ...caveats, t('monthly.made', { at: moment(readAt) })])
  const namePost = (r: Row): string => (r.all_posts ? t('posts.all') : (r.post ?? '–'))
  const listCounts = (r: Row): number[] => [r.searches, ...kinds.map((kind) => r.travellers?.[kind] ?? 0)]

  let sheet = $state<HTMLElement>()
  const print = makePrinter()

  function saveMonth(): void {
    const lines = [heads, ...rows.map((r) => [namePost(r), ...listCounts(r)]), [], ...[title, letterhead, ...notes].map((note) => [note])]
    save(writeCSV(lines, lang() === 'en' ? ',' : ';'), `vigie-${month}.csv`)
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
    <div bind:this={sheet}>
      <p><bdi>{letterhead}</bdi></p>
      <h2>{title}</h2>
      <Table label={t('monthly.title')} {heads} {rows} key={(r) => `${r.all_posts} ${r.post}`} none="">
        {#snippet row(r)}
          <th scope="row"><bdi>{namePost(r)}</bdi></th>
          {#each listCounts(r) as count, i (i)}<td>{format(count)}</td>{/each}
        {/snippet}
      </Table>
      <p class="hint">{notes.join(' ')}</p>
      <p hidden>{t('monthly.sign')}</p>
    </div>
  </section>
{:else}<p class="hint">{t('figures.none')}</p>{/if}
