<script lang="ts">
  import { advice, Note, number, type Schemas, t } from '../office/kit'
  import { often } from './often'

  /** What an entry that singles nobody out lacks, and the false alerts that its name alone would raise. */
  let { impact }: { impact: Schemas['Impact'] } = $props()
</script>

{#if impact.indistinct}
  <Note><strong>{t('indistinct.title')}</strong> {t('indistinct.help')}</Note>
  <ul>{#each impact.to_add ?? [] as s (s.code)}<li>{advice(s.advice)}</li>{/each}</ul>
{/if}
<p>{t('indistinct.alerts', { often: often(impact.name_alerts_per_day ?? 0), n: number(impact.travellers_per_day) })}</p>
