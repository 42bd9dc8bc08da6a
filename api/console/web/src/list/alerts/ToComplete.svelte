<!-- How many own entries need more data, with the link to them. -->
<script lang="ts">
  import { Note, t, to } from '../../office/kit'

  let { filter, n }: { filter: 'indistinct' | 'displaced'; n: number } = $props()
</script>

{#if n}
  <Note>
    {t(`alerts.count.${filter}`, { n })} {t('alerts.remedy')}<br />
    <a class="back" href={to('entries', filter)}>{t(`alerts.show.${filter}`)}</a>
  </Note>
{/if}
