<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { advice } from '../lib/words.svelte'
  import { formatValue, labels, type Row } from './comparison'
  import { t } from './words'

  let { rows, face }: { rows: Row[]; face?: Schemas['EvidenceLine'] } = $props()
  const signs = { same: '=', similar: '≈', different: '≠', unknown: '?' }
  const ranks = { different: 0, similar: 1, same: 2, unknown: 3 }
  const sorted = $derived([...rows].sort((a, b) => ranks[a.agreement] - ranks[b.agreement]))
  const sides = $derived((['traveller', 'entry'] as const).filter((side) => rows.some((row) => row[side]?.length)))
</script>

<table class="comparison">
  <thead>
    <tr>
      <th scope="col"><span class="unseen">{t('sides.field')}</span></th>
      {#each sides as side (side)}<th scope="col">{t(`sides.${side}`)}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#if face}
      <tr data-agreement={face.side === 'against' ? 'different' : undefined}>
        <th scope="row">{t('sides.face')}</th>
        <td colspan={sides.length}>{advice(face.text)}</td>
      </tr>
    {/if}
    {#each sorted as row (row.field)}
      <tr data-agreement={row.agreement}>
        <th scope="row">
          {t(labels[row.field])}
          {#if sides.length > 1}
            <span class="agreement"><span aria-hidden="true">{signs[row.agreement]}</span> {t(`agreement.${row.agreement}`)}</span>
          {/if}
        </th>
        {#each sides as side (side)}
          <td>
            {#each row[side] ?? [] as value, i (i)}<div><bdi>{formatValue(row.field, value)}</bdi></div>{:else}–{/each}
            {#if side === 'traveller' && row.stated}<div class="stated">{t('sides.stated')}</div>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table { width: 100%; border-collapse: collapse; table-layout: fixed; font-size: .92rem; line-height: 1.2; }
  th, td { padding: .25rem .3rem; border-bottom: 1px solid var(--line); text-align: start; vertical-align: top; overflow-wrap: anywhere; }
  td { font-weight: 600; }
  tbody th, .stated { font-size: .9em; font-weight: 400; color: var(--soft); }
  .agreement { display: block; }
  [data-agreement='same'] .agreement { color: var(--ink); font-weight: 700; }
  [data-agreement='similar'] .agreement { color: var(--warn); font-weight: 700; }
  [data-agreement='different'] .agreement { color: var(--bad); font-weight: 700; }
  [data-agreement='different'] { background: var(--bad-back); }
  @media (max-width: 30rem) {
    table { font-size: .8rem; }
    th, td { padding-inline: .15rem; }
  }
</style>
