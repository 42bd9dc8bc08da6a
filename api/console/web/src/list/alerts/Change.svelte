<!-- What an import did to the counts. -->
<script lang="ts">
  import { Note, t } from '../../office/kit'
  import { countWorse, differ } from './counts'
  import Tallies from './Tallies.svelte'
  import ToComplete from './ToComplete.svelte'
  import type { AlertWatch } from './watch.svelte'

  let { watch }: { watch: AlertWatch } = $props()
  const { before, after } = $derived(watch)
  const worse = $derived(before && after ? countWorse(before, after) : 0)
</script>

{#if watch.state === 'counting'}
  <p class="hint">{t('alerts.counting')}</p>
{:else if watch.state === 'failed'}
  <p>{t('alerts.uncounted')}</p>
{:else if before && after && (worse || differ(before, after))}
  <h3>{t('alerts.change')}</h3>
  {#if worse}<Note><strong>{t('alerts.change.worse', { n: worse })}</strong></Note>{/if}
  <Tallies label={t('alerts.change')} counts={after} {before} />
  {#if before.displaced !== after.displaced}
    <p>{t('alerts.change.displaced', { before: before.displaced, after: after.displaced })}</p>
  {/if}
  <ToComplete filter="indistinct" n={after.own.with_document + after.own.never} />
  <ToComplete filter="displaced" n={after.displaced} />
{/if}
