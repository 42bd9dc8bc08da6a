<!-- Shows one answer of the node. If it could not be read again, it says so and how old the rest is. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte'
  import { moment } from '../../lib/words.svelte'
  import type { Source } from './source'
  import { t } from './words'

  let { source, children }: { source: Source<T>; children: Snippet<[T]> } = $props()
</script>

{#if source.problem}
  <p class="problem">▲ {source.value ? t('today.stale', { at: moment(source.value.at) }) : t('today.failed')}</p>
{/if}
{#if source.value}{@render children(source.value.data)}{:else if !source.problem}<p class="hint">{t('today.loading')}</p>{/if}
