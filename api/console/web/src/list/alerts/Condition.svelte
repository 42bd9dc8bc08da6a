<!-- When one entry alerts, and what would improve that. -->
<script lang="ts">
  import { advice, Note, type Schemas, t } from '../../office/kit'
  import { missesNewPassport } from './counts'

  let { entry }: { entry: Pick<Schemas['Entry'], 'alerts' | 'as_namesake' | 'displaced' | 'relies_on_word' | 'to_add'> } = $props()
  const misses = $derived(missesNewPassport(entry.alerts))
</script>

{#if entry.alerts}
  <Note tone={misses ? 'warn' : 'good'}>
    {t(`alerts.${entry.as_namesake ? 'namesake' : entry.alerts}.help`)}
    {entry.displaced ? t('alerts.displaced') : ''}
    {entry.to_add?.length ? t('alerts.add') : ''}
  </Note>
  {#if entry.to_add?.length}<ul>{#each entry.to_add as s (s.code)}<li>{advice(s.advice)}</li>{/each}</ul>{/if}
  {#if entry.relies_on_word}<Note>{t('alerts.word.help')}</Note>{/if}
{/if}
