<!-- The day's figures by post, and those of the chosen post by hour. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import Table from '../office/parts/Table.svelte'
  import { t } from '../office/words'
  import { findPost, formatCount, formatHour, measures, namePost } from './counts'

  let { day, post }: { day: Schemas['Today']; post: string | null } = $props()
  const shown = $derived(findPost(day, post))
  const heads = $derived(measures.map((measure) => t(`today.${measure}`)))
  const byHour = $derived(t('today.hours', { post: namePost(day, shown) }))
</script>

<h2>{t('today.posts')}</h2>
<Table label={t('today.posts')} heads={[t('today.post'), ...heads]} rows={day.posts} key={(p) => p.post ?? ''} none={t('today.posts.none')}>
  {#snippet row(one)}
    <th scope="row"><bdi>{namePost(day, one)}</bdi></th>
    {#each measures as measure (measure)}<td>{formatCount(one, measure)}</td>{/each}
  {/snippet}
</Table>
<details>
  <summary>{byHour}</summary>
  <Table label={byHour} heads={[t('today.hour'), ...heads]} rows={[...shown.hours.keys()].reverse()} key={(hour) => hour} none="">
    {#snippet row(hour)}
      <th scope="row">{formatHour(day, hour)}</th>
      {#each measures as measure (measure)}<td>{formatCount(shown, measure, shown.hours[hour])}</td>{/each}
    {/snippet}
  </Table>
</details>
{#if day.specimens}<p class="hint">{t('today.specimens', { n: day.specimens })}</p>{/if}
<p class="hint">{t('today.figures.help', { at: moment(day.since) })}</p>
