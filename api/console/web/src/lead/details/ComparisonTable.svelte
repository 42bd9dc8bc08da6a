<!-- The traveller beside the entry, one row for each thing that can be compared. What differs is yellow. -->
<script lang="ts" module>
  import type { Schemas } from '../../lib/api'

  /** One row. With a remark, that stands in place of both sides' values. stated marks the traveller's as merely his word. */
  export type ComparedRow = {
    label: string
    agreement: 'same' | 'similar' | 'different' | 'undecided' | 'unknown'
    traveller?: string[]
    entry?: string[]
    remark?: string
    stated?: boolean
    /** Which alias matched, or how the two sides differ, in the node's words. */
    note?: string
    /** A long text of the entry, which only a person can compare. It takes the whole row. */
    isDescription?: boolean
  }

  /** Returns how the node has judged what one of its lines is about. */
  export function readAgreement(line?: Schemas['EvidenceLine']): ComparedRow['agreement'] {
    return (line?.agreement as ComparedRow['agreement'] | undefined) ?? (line?.side === 'undecided' ? 'undecided' : 'unknown')
  }
</script>

<script lang="ts">
  import { CircleQuestionMark, Equal, EqualApproximately, EqualNot, Minus } from 'lucide'
  import { colon } from '../../lib/words.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { t } from './words'

  let { rows }: { rows: ComparedRow[] } = $props()
  const icons = { same: Equal, similar: EqualApproximately, different: EqualNot, undecided: CircleQuestionMark, unknown: Minus }
  // A side of which nothing is known has no column, and nothing is then judged unless the node has.
  const sides = $derived((['traveller', 'entry'] as const).filter((side) => rows.some((row) => row[side]?.length)))
  const isJudged = (row: ComparedRow) => sides.length > 1 || row.agreement !== 'unknown'
  const hasResults = $derived(rows.some(isJudged))
</script>

<table class="comparison">
  <thead>
    <tr>
      <th scope="col"><span class="unseen">{t('field')}</span></th>
      {#each sides as side (side)}<th scope="col">{t(`sides.${side}`)}</th>{/each}
      {#if hasResults}<th scope="col"><span class="unseen">{t('sides.result')}</span></th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.label)}
      <tr data-agreement={row.agreement}>
        <th scope="row">{row.label}</th>
        {#if row.isDescription}
          <td colspan={sides.length + Number(hasResults)}>
            {#each row.entry ?? [] as value, i (i)}<div class="long">{t('sides.entry')}{colon()}<bdi>{value}</bdi></div>{/each}
          </td>
        {:else if row.remark}
          <td colspan={sides.length || 1}>{row.remark}</td>
        {:else}
          {#each sides as side (side)}
            <td>
              {#each row[side] ?? [] as value, i (i)}<div><bdi>{value}</bdi></div>{:else}–{/each}
              {#if side === 'traveller' && row.stated}<small>{t('sides.stated')}</small>{/if}
              {#if side === 'entry' && row.note}<b class="how">{row.note}</b>{/if}
            </td>
          {/each}
        {/if}
        {#if hasResults && !row.isDescription}
          <td class="result">{#if isJudged(row)}<Icon of={icons[row.agreement]} /> <span>{t(`agreement.${row.agreement}`)}</span>{/if}</td>
        {/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table { width: 100%; border-collapse: collapse; font-size: .92rem; line-height: 1.25; }
  th, td { padding: .35rem .4rem; text-align: start; }
  td { overflow-wrap: anywhere; }
  th { color: var(--soft); font-weight: 400; }
  thead th { padding-block: .1rem; font-size: .8rem; font-weight: 600; }
  tbody tr { border-top: 1px solid var(--rule); }
  tbody th { width: 1%; }
  tbody th::first-letter { text-transform: uppercase; }
  /* It leaves the widths of the columns to the other rows. */
  .long { width: 0; min-width: 100%; white-space: pre-line; }
  td div + div { margin-top: .25rem; }
  .how { font-size: .9em; }
  .result { width: 1%; white-space: nowrap; }
  [data-agreement='unknown'] .result { color: var(--soft); }
  [data-agreement='different'] > * { background: var(--yellow); color: #000; font-weight: 700; }
  @media (max-width: 30rem) {
    table { font-size: .8rem; }
    th, td { padding: .25rem .2rem; }
    /* The icon says it, and readers still hear the word. */
    .result span { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
    .result { position: relative; }
  }
</style>
