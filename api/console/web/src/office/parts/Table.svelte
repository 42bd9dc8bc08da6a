<script lang="ts" generics="T">
  import type { Snippet } from 'svelte'

  type Props = {
    label: string
    heads: string[]
    rows: readonly T[]
    key: (row: T) => string | number
    /** The cells of a row; the first one is a th. */
    row: Snippet<[T]>
    /** What to say without rows. */
    none: string
  }
  let { label, heads, rows, key, row, none }: Props = $props()
</script>

{#if rows.length}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" role="region" aria-label={label} tabindex="0">
    <table>
      <thead><tr>{#each heads as head (head)}<th scope="col">{head}</th>{/each}</tr></thead>
      <tbody>{#each rows as one (key(one))}<tr>{@render row(one)}</tr>{/each}</tbody>
    </table>
  </div>
{:else}
  <p class="hint">{none}</p>
{/if}
