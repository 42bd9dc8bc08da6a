<!-- The day's four figures by hour, and by post. -->
<script lang="ts">
  import { Card, Chart, Head, moment, Note, type Schemas, t, Table, to } from '../office/kit'
  import { t as shell } from '../shell/words'
  import { findPost, formatCount, formatHour, listBars, measures, namePost } from './counts'

  let { day }: { day?: Schemas['Today'] | undefined } = $props()
  let post = $state<string | null>(null)
  const gaps = $derived(day?.missing.filter((gap) => gap.searches || gap.verdicts) ?? [])
  const heads = $derived(measures.map((measure) => t(`today.${measure}`)))
</script>

<Head title={t('today.figures')} back={[to('today'), shell('nav.today')]}>
  <select aria-label={t('post')} bind:value={post}>
    <option value={null}>{t('post.all')}</option>
    {#each day?.posts ?? [] as one (one.post ?? '')}<option value={one.post ?? ''}>{one.post || t('status.nopost')}</option>{/each}
  </select>
</Head>
{#if day}
  {const shown = $derived(findPost(day, post))}
  {const byHour = $derived(t('today.hours', { post: namePost(day, shown) }))}
  {#if gaps.length}
    <Note>
      {t('today.incomplete')}
      {#each new Set(gaps.map((gap) => gap.reason)) as reason (reason)}
        {const names = $derived(gaps.filter((gap) => gap.reason === reason).map((gap) => gap.name).join(', '))}
        <span class="line">{t(`today.missing.${reason}`, { names })}</span>
      {/each}
    </Note>
  {/if}
  <div class="halves">
    {#each measures as measure (measure)}
      <Card title="{t(`today.${measure}`)} · {formatCount(shown, measure)}">
        <Chart title={t(`today.${measure}`)} bars={listBars(day, shown, measure)} unknown={t('today.unknown')} />
      </Card>
    {/each}
    <Table label={t('posts.title')} heads={[t('post'), ...heads]} rows={day.posts} key={(p) => p.post ?? ''}
      none={t('today.posts.none')}>
      {#snippet row(one)}
        <th scope="row"><bdi>{namePost(day, one)}</bdi></th>
        {#each measures as measure (measure)}<td>{formatCount(one, measure)}</td>{/each}
      {/snippet}
    </Table>
    <Table label={byHour} heads={[t('today.hour'), ...heads]} rows={[...shown.hours.keys()].reverse()} key={(hour) => hour} none="">
      {#snippet row(hour)}
        <th scope="row">{formatHour(day, hour)}</th>
        {#each measures as measure (measure)}<td>{formatCount(shown, measure, shown.hours[hour])}</td>{/each}
      {/snippet}
    </Table>
  </div>
  {#if day.specimens}<p class="hint">{t('today.specimens', { n: day.specimens })}</p>{/if}
  <p class="hint">{t('today.figures.help', { at: moment(day.since) })}</p>
{:else}<div class="placeholder"></div>{/if}
