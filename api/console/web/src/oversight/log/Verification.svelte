<script lang="ts">
  import { answer, api } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import { Reading } from '../../office/read.svelte'
  import { number, t } from '../../office/words'
  import Card from '../../ui/Card.svelte'
  import Note from '../../ui/Note.svelte'

  const check = new Reading(() => answer(api.GET('/v1/audit/verification')))
  void check.look()
</script>

<Card title={t('verify.title')}>
  <Shown of={check}>
    {#snippet children({ intact, events, remembered, last_at, head, damage = '' })}
      {#if intact}
        <Note tone="good" role="status">{t('verify.intact', { n: number(events) })}</Note>
        <p>{remembered ? t('verify.remembered', { n: number(remembered) }) : t('verify.alone')}</p>
        {#if last_at}<p class="hint id">{t('verify.head', { at: moment(last_at) })} {head}</p>{/if}
      {:else}<Note tone="danger" role="alert">{t('verify.damaged', { n: number(events), what: damage })}</Note>{/if}
      <button type="button" disabled={check.busy} onclick={() => check.look()}>{t('verify.again')}</button>
    {/snippet}
  </Shown>
</Card>
