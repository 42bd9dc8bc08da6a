<!-- Shows one answer of the node. If it could not be read again, it says so and how old the rest is. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte'
  import { moment } from '../lib/words.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import type { Source } from './source'

  let { source, children }: { source: Source<T>; children: Snippet<[T]> } = $props()
</script>

{#if source.problem}
  <Note>{source.value ? t('today.stale', { at: moment(source.value.at) }) : t('today.failed')}</Note>
{/if}
{#if source.value}{@render children(source.value.data)}{:else if !source.problem}<p class="hint">{t('today.loading')}</p>{/if}
