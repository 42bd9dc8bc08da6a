<!-- Revokes a clearance, so that its entry stops that traveller again. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { t as second } from '../stop/words'
  import Note from '../ui/Note.svelte'

  let { clearance }: { clearance: Schemas['ListedClearance'] } = $props()
  const sending = new Sending()
  let isAsking = $state(false)
  let isRevoked = $state(false)

  async function revoke(reason: string): Promise<boolean> {
    await sending.run([clearance.id, reason], async (key, signal) => {
      const params = { path: { adjudication: clearance.id }, header: { 'Idempotency-Key': key } }
      await answer(api.POST('/v1/adjudications/{adjudication}/clearance/withdraw', { params, body: { reason }, signal }))
      isRevoked = true
    })
    return isRevoked
  }
</script>

{#if isRevoked}<Note tone="good" role="status">{t(clearance.partner ? 'cleared.asked' : 'cleared.revoked')}</Note>
{:else}<button type="button" onclick={() => (isAsking = true)}>{t('cleared.revoke')}</button>{/if}
{#if isAsking}
  <Ask title={t('cleared.ask')} go={t('cleared.revoke')} {sending} submit={revoke} close={() => (isAsking = false)} reason={t('reason')}
    hint={second('clear.reason.hint')}><p>{t('cleared.help')}</p></Ask>
{/if}
