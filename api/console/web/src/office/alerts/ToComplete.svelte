<!-- How many own entries need more data, with the link to them. -->
<script lang="ts">
  import { to } from '../../shell/route.svelte'
  import { t } from './words'

  let { filter, n }: { filter: 'indistinct' | 'displaced'; n: number } = $props()
</script>

{#if n}
  <p class="problem">
    ▲ {t(`alerts.count.${filter}`, { n })} {t('alerts.remedy')}<br />
    <a class="back" href={to('entries', filter)}>{t(`alerts.show.${filter}`)}</a>
  </p>
{/if}
