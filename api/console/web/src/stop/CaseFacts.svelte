<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { country } from '../lib/words.svelte'
  import { t } from './words'

  let { entry: e }: { entry: Schemas['Entry'] } = $props()
</script>

<p>{t(`category.${e.category}`)} {#if e.specimen}<span class="mark">{t('card.specimen')}</span>{/if}</p>
<dl class="read">
  <div><dt>{t('record.basis')}</dt><dd>{e.legal_basis || t('record.unshared')}</dd></div>
  <div><dt>{t('record.offence')}</dt><dd>{e.offence || t('record.unshared')}</dd></div>
  <div><dt>{t('record.case')}</dt><dd>{e.case_reference || t('record.unshared')}</dd></div>
  <div><dt>{t('record.owner')}</dt><dd>{country(e.origin.country)}, {e.origin.authority}</dd></div>
  {#each e.objects ?? [] as o, i (i)}<div><dt>{t(`object.${o.kind}`)}</dt><dd><bdi>{o.value}</bdi></dd></div>{/each}
  {#if e.facts}<div><dt>{t('record.facts')}</dt><dd>{e.facts}</dd></div>{/if}
</dl>
