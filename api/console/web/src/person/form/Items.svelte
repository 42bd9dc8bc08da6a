<!-- The items of a list in a form, each with a button that removes it, and one that adds another. -->
<script lang="ts" generics="T">
  import { Plus, X } from 'lucide'
  import type { Snippet } from 'svelte'
  import { Icon, t } from '../../office/kit'

  /** from is the first item that is shown here. name words an item by its number from 1. */
  type Props = { all: T[]; from?: number; name: (n: number) => string; more: string; make: () => T; item: Snippet<[T, number]> }
  let { all = $bindable(), from = 0, name, more, make, item }: Props = $props()
</script>

{#each all as one, i (one)}
  {#if i >= from}
    <div role="group" aria-label={name(i + 1)}>
      <div class="heading">
        <span class="note">{name(i + 1)}</span>
        <button type="button" class="quiet" aria-label="{t('photo.remove')} · {name(i + 1)}" onclick={() => all.splice(i, 1)}>
          <Icon of={X} />
        </button>
      </div>
      <div class="grid">{@render item(one, i)}</div>
    </div>
  {/if}
{/each}
<p><button type="button" class="quiet" onclick={() => all.push(make())}><Icon of={Plus} />{more}</button></p>

<style>
  [role='group'] { border-top: 1px solid var(--rule); }
  [role='group'] button { min-width: 48px; }
  p { margin: calc(-1 * var(--gap)) 0 var(--gap) calc(-1 * var(--gap)); }
  p button { text-align: start; }
</style>
