<!-- When an entry alerts, in a row of the list. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { t } from '../../office/words'
  import { awaitsActivation, missesNewPassport } from './counts'

  let { entry }: { entry: Schemas['EntrySummary'] } = $props()
</script>

<td class="cut" onmouseenter={({ currentTarget: cell }) => (cell.title = cell.innerText)}>
  {#if awaitsActivation(entry)}{t('alerts.inactive')}
  {:else if !entry.alerts}–
  {:else if entry.as_namesake}<span class="warn">▲&nbsp;{t('alerts.namesake')}</span>
  {:else if missesNewPassport(entry.alerts)}<span class="warn">▲&nbsp;{t(`alerts.${entry.alerts}`)}</span>
  {:else}{t(`alerts.${entry.alerts}`)}{#if entry.indistinct}<span class="note">{t('alerts.anyway')}</span>{/if}{/if}
  {#if entry.displaced}<span class="note">{t('alerts.displaced')}</span>{/if}
  {#if entry.relies_on_word}<span class="note">{t('alerts.word')}</span>{/if}
</td>
