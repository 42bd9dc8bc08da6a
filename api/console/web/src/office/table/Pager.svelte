<script lang="ts">
  import { ChevronLeft, ChevronRight } from 'lucide'
  import Icon from '../../ui/Icon.svelte'
  import { t } from '../words'
  import { pageSize } from './place.svelte'

  let { offset, total, turn }: { offset: number; total: number; turn: (offset: number) => void } = $props()
</script>

{#if total > pageSize}
  <button type="button" class="quiet" aria-label={t('table.previous')} disabled={!offset}
    onclick={() => turn(offset - pageSize)}><Icon of={ChevronLeft} /></button>
  <button type="button" class="quiet" aria-label={t('table.next')} disabled={offset + pageSize >= total}
    onclick={() => turn(offset + pageSize)}><Icon of={ChevronRight} /></button>
{/if}

<style>
  button { min-width: 44px; }
</style>
