<!-- What the list can catch, what its owner should complete, and who has exported it. -->
<script lang="ts">
  import { answer, api, Card, Head, moment, Note, Shown, startReading, t, to } from '../office/kit'
  import Tallies from './alerts/Tallies.svelte'
  import ToComplete from './alerts/ToComplete.svelte'
  import Notices from './export/Notices.svelte'

  const cluster = startReading(() => answer(api.GET('/v1/cluster')))
</script>

<Head title={t('entries.state')} back={[to('entries'), t('nav.entries')]} />
<Shown of={cluster}>
  {#snippet children({ alerts: counts, exports })}
    <Card title={t('alerts.title')}>
      {#if counts}
        <ToComplete filter="indistinct" n={counts.own.with_document + counts.own.never} />
        <ToComplete filter="displaced" n={counts.displaced} />
        {#if counts.floor_over_budget}<Note>{t('alerts.over_budget', { n: Math.round(1 / counts.floor_over_budget) })}</Note>{/if}
        <Tallies label={t('alerts.lists')} {counts} />
      {/if}
      <p class="hint">{counts ? t('alerts.counted', { at: moment(counts.counted_at) }) : t('today.entries.uncounted')}</p>
    </Card>
    <Notices notices={exports} />
  {/snippet}
</Shown>
