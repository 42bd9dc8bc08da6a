<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import { decide } from '../policy'

  // Sets after how long a traveller at a post calls for attention.
  let { policy, done }: { policy: Schemas['SharingPolicy']; done: () => Promise<void> } = $props()
  const sending = new Sending()
  let isAsking = $state(false)
  let wait = $state('')
  let hold = $state('')

  function openForm(): void {
    wait = String(policy.custody?.wait_minutes ?? '')
    hold = String(policy.custody?.hold_minutes ?? '')
    isAsking = true
  }

  async function save(): Promise<boolean> {
    if (/\D/.test(wait.trim() + hold.trim())) {
      sending.problem = t('terms.minutes')
      return false
    }
    const written = await decide(sending, policy, { custody: { wait_minutes: Number(wait), hold_minutes: Number(hold) } })
    void done()
    return !!written
  }
</script>

<p><button type="button" onclick={openForm}>{t('terms.limits')}</button></p>
{#if isAsking}
  <Ask title={t('terms.limits')} go={t('edit.save')} {sending} submit={save} close={() => (isAsking = false)}>
    <p>{t('terms.limits.help')}</p>
    <Input label={t('terms.wait')} at="/custody/wait_minutes" bind:value={wait} maxlength={5} inputmode="numeric" />
    <Input label={t('terms.hold')} at="/custody/hold_minutes" bind:value={hold} maxlength={5} inputmode="numeric" />
  </Ask>
{/if}
