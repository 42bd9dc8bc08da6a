<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import { once } from '../office/once.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import Secret from '../office/parts/Secret.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'

  const hour = 3600
  const sending = new Sending()
  let asking = $state(false)
  let role = $state('nonvoter')

  async function draw() {
    const body = { role: role as Schemas['NodeRole'], ttl_seconds: hour }
    once.token = (await sending.run(body, (_, signal) => answer(api.POST('/v1/cluster/tokens', { body, signal })))) ?? null
    return !!once.token
  }
</script>

<p><button type="button" onclick={() => (asking = true)}>{t('node.add')}</button></p>
{#if asking}
  <Ask title={t('node.add')} go={t('node.add.go')} {sending} submit={draw} close={() => (asking = false)}>
    <Input label={t('node.role')} at="/role" bind:value={role} options={[['nonvoter', t('node.nonvoter')], ['voter', t('node.voter')]]} hint={t('node.add.hint')} />
  </Ask>
{:else if once.token}
  <Secret title={t('node.token')} help={t('node.token.help', { at: moment(once.token.expires_at) })} secret="vigie join --token {once.token.token}" close={() => (once.token = null)} />
{/if}
