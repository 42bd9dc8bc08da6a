<script lang="ts">
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Fault from '../../office/parts/Fault.svelte'
  import { Sending } from '../../office/send.svelte'
  import { number, t } from '../../office/words'
  import Note from '../../ui/Note.svelte'

  const sending = new Sending()
  let found = $state.raw<Schemas['AuditVerification'] | null>(null)

  async function verify() {
    found = (await sending.run('verification', (_, signal) => answer(api.GET('/v1/audit/verification', { signal })))) ?? found
  }
  void verify()
</script>

<section class="panel" aria-labelledby="verified">
  <h2 id="verified">{t('verify.title')}</h2>
  <div role="status">
    {#if sending.busy}<p>{t('verify.busy')}</p>
    {:else if found?.intact}
      <Note tone="good">{t('verify.intact', { n: number(found.events) })}</Note>
      <p>{found.remembered ? t('verify.remembered', { n: number(found.remembered) }) : t('verify.alone')}</p>
      {#if found.last_at && found.head}<p class="hint">{t('verify.head', { at: moment(found.last_at) })} <span class="id">{found.head}</span></p>{/if}
    {:else if found}<Note>{t('verify.damaged', { n: number(found.events), what: found.damage ?? '' })}</Note>{/if}
  </div>
  <Fault of={sending.problem} />
  <button type="button" aria-disabled={sending.busy} onclick={verify}>{t('verify.again')}</button>
</section>
