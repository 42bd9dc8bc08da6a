<!-- Leads from a stop's page to the list of travellers, where that list is not beside it. -->
<script lang="ts">
  import { ChevronLeft } from 'lucide'
  import { Icon, to } from '../shell/kit'
  import { hasTwoColumns } from '../ui/width.svelte'
  import { t } from './words'

  let { screen }: { screen: 'second' | 'shift' } = $props()
</script>

{#if screen === 'shift' || !hasTwoColumns()}
  <a class="button quiet" href={to(screen)} aria-label={t('record.back')} title={t('record.back')}><Icon of={ChevronLeft} /></a>
{/if}

<style>
  a { flex: none; width: 44px; min-height: 44px; margin-inline: calc(-1 * var(--pad)) calc(-1 * var(--gap)); font-size: 1.2rem; }
  a { outline-offset: -3px; }
</style>
