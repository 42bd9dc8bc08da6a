<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { date, listed, moment } from '../../lib/words.svelte'
  import '../../office/office.css'
  import Input from '../../office/parts/Input.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { Reading } from '../../office/read.svelte'
  import { number, t } from '../../office/words'
  import Calibration from '../calibration/Calibration.svelte'
  import Rules from '../calibration/Rules.svelte'
  import Note from '../../ui/Note.svelte'
  import Month from './Month.svelte'
  import Outcomes from './Outcomes.svelte'

  /** What came of the searches, in numbers, and how far a face tells people apart. */
  let period = $state('month')
  let post = $state('')
  /** How many rules were decided here: the figures below go by them. */
  let decided = $state(0)
  /** Whoever may see exact counts gets them, unless they ask for the ones that may be published. */
  const mayBeExact = session.may('statistics.exact')
  let rounded = $state(!mayBeExact)
  const numbers = new Reading<Schemas['Statistics']>(() =>
    answer(api.GET('/v1/statistics', { params: { query: { period: period as 'month' | 'year', exact: !rounded || undefined } } })))
  $effect(() => {
    void [period, rounded]
    if (untrack(() => session.may('statistics.read'))) void numbers.look()
  })

  const rows = (s: Schemas['Statistics']) => s.rows.filter((r) => (post ? !r.all_posts && (r.post ?? '–') === post : r.all_posts))
  const posts = (s: Schemas['Statistics']) => [...new Set(s.rows.filter((r) => !r.all_posts).map((r) => r.post ?? '–'))].sort()
  const most = (s: Schemas['Statistics']) => Math.max(1, ...rows(s).map((r) => r.searches))
  /** Of the leads that people decided on, how many they found to be somebody else. */
  const overruled = (r: Schemas['StatisticsRow']) => {
    const decided = r.confirmed + r.not_same_person
    return decided ? t('figures.ofhundred', { n: number(Math.round((100 * r.not_same_person) / decided)) }) : '–'
  }
  /** Writes a sum of counts. A rounded one is marked, and a rounded 0 is written as the range that it stands for. */
  function formatCount(s: Schemas['Statistics'], ...counts: number[]) {
    const sum = counts.reduce((a, b) => a + b)
    if (s.rounded_to === 1) return number(sum)
    return sum ? `≈\u00a0${number(sum)}` : `0–${counts.length * Math.floor(s.rounded_to / 2)}`
  }

  function listCaveats(s: Schemas['Statistics']): string[] {
    const late = s.nodes.filter((n) => !n.complete).map((n) => `${n.name} (${n.counted_until ? moment(n.counted_until) : '–'})`)
    const precision = s.rounded_to === 1 ? t('figures.exact') : t('figures.rounded', { n: s.rounded_to })
    return late.length ? [precision, t('figures.late', { nodes: listed(late) })] : [precision]
  }
</script>

<main id="content" class="wide office">
  <h1>{t('figures.title')}</h1>
  {#if session.may('statistics.read')}
    <Shown of={numbers}>
      {#snippet children(s)}
        <div class="grid">
          <Input label={t('figures.period')} at="/period" bind:value={period} options={[['month', t('figures.month')], ['year', t('figures.year')]]} />
          <Input label={t('account.post')} at="/post" bind:value={post} options={[['', t('figures.posts')], ...posts(s).map((p) => [p, p] as const)]} />
        </div>
        {#if mayBeExact}<label class="check"><input type="checkbox" bind:checked={rounded} /> {t('figures.publish')}</label>{/if}
        {#if s.rounded_to > 1}<Note>≈ {t('figures.rounded', { n: s.rounded_to })}</Note>{/if}
        {#if rows(s).some((r) => r.confirmed + r.not_same_person + r.possible + r.inconclusive > 0)}<Outcomes rows={rows(s)} />{/if}
        <Table label={t('figures.title')} heads={[t('figures.period'), t('figures.searches'), t('figures.leads'), t('figures.confirmed'), t('figures.other'), t('figures.overruled'), t('figures.open')]} rows={rows(s)} key={(r) => r.period} none={t('figures.none')}>
          {#snippet row(r)}
            <th scope="row">{date(r.period)}{#if r.running}<span class="note">{t('figures.running')}</span>{/if}</th>
            <td>{formatCount(s, r.searches)}<progress class="bar-of" max={most(s)} value={r.searches} aria-hidden="true"></progress></td>
            <td>
              {formatCount(s, r.leads)}{#if r.specimens}<span class="note">{t('figures.specimens', { n: r.specimens })}</span>{/if}
            </td>
            <td>{formatCount(s, r.confirmed)}</td>
            <td>{formatCount(s, r.not_same_person)}</td>
            <td>{s.rounded_to === 1 ? overruled(r) : r.confirmed && r.not_same_person ? `≈ ${overruled(r)}` : '–'}</td>
            <td>{formatCount(s, r.possible, r.inconclusive)}</td>
          {/snippet}
        </Table>
        {#if period === 'month' && s.rows.length}
          <Month all={s.rows} caveats={listCaveats(s)} format={(count) => formatCount(s, count)} />
        {:else}
          <p class="hint">{listCaveats(s).join(' ')}</p>
        {/if}
      {/snippet}
    </Shown>
  {/if}
  {#if session.may('calibration.read')}<Rules changed={() => decided++} />{#key decided}<Calibration />{/key}{/if}
</main>
