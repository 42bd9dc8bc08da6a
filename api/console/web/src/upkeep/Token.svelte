<!-- Gives the command with which a new node joins. -->
<script lang="ts">
  import { Act, answer, api, Input, moment, type Schemas, Secret, t } from '../office/kit'
  import { once } from '../office/once.svelte'

  const body = $state({ role: 'nonvoter' as Schemas['NodeRole'], ttl_seconds: 3600 })
</script>

<Act label={t('node.add')} go={t('node.add.go')} {body} send={({ signal }) => answer(api.POST('/v1/cluster/tokens', { body, signal }))}
  prepare={() => (body.role = 'nonvoter')} done={(token: Schemas['Token']) => (once.token = token)}>
  <Input label={t('role')} at="/role" bind:value={body.role} options={[['nonvoter', t('node.nonvoter')], ['voter', t('node.voter')]]}
    hint={t('node.add.hint')} />
</Act>
{#if once.token}
  <Secret title={t('node.token')} help="{t('node.token.help', { at: moment(once.token.expires_at) })} {t('successor.host')}"
    secret="vigie-run --start join --token {once.token.code ?? once.token.token}" close={() => (once.token = null)} />
{/if}
