<!-- Sends a test to everybody who gets the alarm, and says who took it. -->
<script lang="ts">
  import { answer, api, Fault, Note, type Schemas, Sending, t } from '../office/kit'

  const sending = new Sending()
  let trials = $state.raw<Schemas['AlarmTrial'][]>()

  async function sendTest() {
    trials = undefined
    trials = (await sending.run('test', (_, signal) => answer(api.POST('/v1/alarm/test', { signal }))))?.items
  }
</script>

<p><button type="button" aria-disabled={sending.busy} onclick={sendTest}>{t('alarm.test')}</button></p>
<Fault of={sending.problem} />
{#each trials ?? [] as { receiver: name, fault } (name)}
  <Note tone={fault ? 'warn' : 'good'} role="alert">{fault ? t('webhook.refused', { name, fault }) : t('webhook.taken', { name })}</Note>
{:else}
  {#if trials}<Note role="alert">{t('alarm.nobody')}</Note>{/if}
{/each}
