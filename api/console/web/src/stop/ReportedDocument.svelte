<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { country } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { t } from './words'

  // The report that a record is about, in place of an entry.
  let { report }: { report: Schemas['ReferredDocument'] } = $props()
</script>

<section class="finding" aria-label={t('finding.title')}>
  <h3 class="name">{t(`referred.${report.status ?? 'unknown'}`)}</h3>
  {#if report.number}
    <p><strong>{report.number}{report.number_to ? `–${report.number_to}` : ''}</strong>, {country(report.issuer ?? '')}</p>
  {/if}
  {#if report.compared_number}<p class="problem">{t('referred.compared', { number: report.compared_number })}</p>{/if}
  {#if report.withdrawn}<p class="problem"><Icon /> {t('referred.withdrawn')}</p>{/if}
  <p>{t('referred.examine')}</p>
</section>

<style>
  h3 { margin-top: 0; }
</style>
