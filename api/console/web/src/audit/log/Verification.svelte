<script lang="ts">
  import { answer, api, Card, moment, Note, number, Shown, startReading, t } from '../../office/kit'

  const check = startReading(() => answer(api.GET('/v1/audit/verification')))
</script>

<Card title={t('verify.title')}>
  <Shown of={check}>
    {#snippet children({ intact, events, remembered, last_at, head, damage = '' })}
      {#if intact}
        <Note tone="good" role="status">{t('verify.intact', { n: number(events) })}</Note>
        <p>{remembered ? t('verify.remembered', { n: number(remembered) }) : t('verify.alone')}</p>
        {#if last_at}<p class="hint id">{t('verify.head', { at: moment(last_at) })} <code>{head}</code></p>{/if}
      {:else}<Note tone="danger" role="alert">{t('verify.damaged', { n: number(events), what: damage })}</Note>{/if}
      <button type="button" disabled={check.busy} onclick={() => check.look()}>{t('verify.again')}</button>
    {/snippet}
  </Shown>
</Card>
