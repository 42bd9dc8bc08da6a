<!-- How many own entries need more data, with the link to them. -->
<script lang="ts">
  import { t } from '../../office/words'
  import { to } from '../../shell/route.svelte'
  import Note from '../../ui/Note.svelte'

  let { filter, n }: { filter: 'indistinct' | 'displaced'; n: number } = $props()
</script>

{#if n}
  <Note>
    {t(`alerts.count.${filter}`, { n })} {t('alerts.remedy')}<br />
    <a class="back" href={to('entries', filter)}>{t(`alerts.show.${filter}`)}</a>
  </Note>
{/if}
