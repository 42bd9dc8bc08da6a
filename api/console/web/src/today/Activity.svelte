<!-- The day's four figures, each with its chart by hour. Posts.svelte has the same numbers as tables. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import { findPost, formatCount, formatHour, measures, namePost } from './counts'

  let { day, post = $bindable() }: { day: Schemas['Today']; post: string | null } = $props()
  const shown = $derived(findPost(day, post))
  const gaps = $derived(day.missing.filter((gap) => gap.searches || gap.verdicts))
  const reasons = $derived([...new Set(gaps.map((gap) => gap.reason))])
</script>

<header>
  <h2>{t('today.figures')}</h2>
  <select aria-label={t('today.post')} bind:value={post}>
    <option value={null}>{t('today.posts.all')}</option>
    {#each day.posts as one (one.post ?? '')}<option value={one.post ?? ''}>{namePost(day, one)}</option>{/each}
  </select>
</header>
<div class="tiles">
  {#each measures as measure (measure)}
    {@const peak = Math.max(0, ...shown.hours.map((counts) => counts[measure] ?? 0))}
    <figure class="panel">
      <figcaption>{t(`today.${measure}`)}</figcaption>
      <strong class:unknown={shown.total[measure] === undefined}>{formatCount(shown, measure)}</strong>
      <p class="peak">{#if peak}{t('today.peak', { n: peak })}{/if}</p>
      <svg viewBox="0 0 240 40" preserveAspectRatio="none" aria-hidden="true">
        {#each shown.hours as counts, hour (hour)}
          {@const n = counts[measure]}
          {@const height = n === undefined ? 40 : n ? Math.max(3, (40 * n) / peak) : 1}
          <rect class:none={n === 0} class:unknown={n === undefined} x={hour * 10 + 1} y={40 - height} width="8" {height}>
            <title>{formatHour(day, hour)} · {formatCount(shown, measure, counts)}</title>
          </rect>
        {/each}
      </svg>
      <p class="axis" aria-hidden="true">{#each [0, 12, 23] as hour (hour)}<span>{formatHour(day, hour)}</span>{/each}</p>
    </figure>
  {/each}
</div>
{#if reasons.length}
  <Note>
    {t('today.incomplete')}
    {#each reasons as reason (reason)}
      {@const names = gaps.filter((gap) => gap.reason === reason).map((gap) => gap.name).join(', ')}
      <span class="line">{t(`today.missing.${reason}`, { names })}</span>
    {/each}
  </Note>
{/if}
