<!-- The systems outside that are told what waits for the second line. -->
<script lang="ts">
  import { BellOff, KeyRound, Webhook } from 'lucide'
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import { ActionMenu, Ask, Card, Cost, day, Empty, Input, Note, Secret, Sending, Shown, startReading, t, Table } from '../../office/kit'
  import { once } from '../../office/once.svelte'

  const hooks = startReading(() => answer(api.GET('/v1/webhooks')))
  const sending = new Sending()
  const heads = $derived([t('webhook.record'), t('decided.date'), t('webhook.fault')])
  let asked = $state<{ act: 'add' | 'rotate' | 'remove' | 'clear'; name: string }>()
  let typed = $state({ url: '', certificates: '' })
  let isTrying = $state(false)
  let tried = $state.raw<Schemas['WebhookTested'] & { name: string }>()

  async function send(signal: AbortSignal) {
    const request = { params: { path: { webhook: asked!.name.trim() } }, signal }
    if (asked!.act === 'add') {
      const body = { url: typed.url.trim(), certificates: typed.certificates.trim() || undefined }
      once.webhook = (await answer(api.PUT('/v1/webhooks/{webhook}', { ...request, body }))).secret
      typed = { url: '', certificates: '' }
    } else if (asked!.act === 'rotate') once.webhook = (await answer(api.POST('/v1/webhooks/{webhook}/secret', request))).secret
    else if (asked!.act === 'clear') await answer(api.DELETE('/v1/webhooks/{webhook}/set-aside', request))
    else await answer(api.DELETE('/v1/webhooks/{webhook}', request))
    void hooks.look()
    return true
  }
  const submit = async () => !!(await sending.run([asked, typed], (_, signal) => send(signal)))

  async function test(name: string) {
    isTrying = true
    tried = undefined
    const got = await answer(api.POST('/v1/webhooks/{webhook}/test', { params: { path: { webhook: name } } })).catch(() => null)
    tried = { ...(got ?? { taken: false, fault: t('webhook.unanswered') }), name }
    isTrying = false
  }
  const listActs = (name: string) => ([['rotate', KeyRound], ['remove', BellOff]] as const)
    .map(([act, icon]) => ({ label: t(`webhook.${act}`), icon, cost: t(`webhook.${act}.help`), run: () => (asked = { act, name }) }))
</script>

<div class="top">
  <p class="hint">{t('webhooks.help')}</p>
  <button type="button" class="main" onclick={() => (asked = { act: 'add', name: '' })}>{t('webhook.add')}</button>
</div>
<Shown of={hooks}>
  {#each hooks.value?.items ?? [] as { name, url, at, fault, disabled, former_secret_until: until, set_aside = [], given_up } (name)}
    <Card title={name}>
      {#snippet aside()}
        <div class="does">
          <button type="button" aria-disabled={isTrying} onclick={() => isTrying || test(name)}>{t('calibration.try')}</button>
          <ActionMenu label={t('actions')} items={listActs(name)} />
        </div>
      {/snippet}
      <p class="note"><bdi class="id">{url}</bdi> · {day(at)}{until ? ` · ${t('webhook.former', { until: moment(until) })}` : ''}</p>
      {#if disabled || fault}<Note>{disabled ? t('webhook.disabled') : `${t('webhook.fault')} · ${fault}`}</Note>{/if}
      {#if tried?.name === name}
        {const words = $derived(tried.taken ? t('webhook.taken', { name }) : t('webhook.refused', { name, fault: tried.fault ?? '' }))}
        <Note tone={tried.taken ? 'good' : 'warn'} role="alert">{words}</Note>
      {/if}
      {#if set_aside.length || given_up}
        <h3>{t('webhook.clear.of', { name })}</h3>
        <p>{t('webhook.aside.help')} {given_up ? t('webhook.givenup', { n: given_up }) : ''}</p>
        <Table label={t('webhook.clear.of', { name })} {heads} rows={set_aside} key={(m) => m.id} none="">
          {#snippet row(m)}<th scope="row" class="id">{m.adjudication_id}</th><td>{moment(m.changed_at)}</td><td>{m.fault}</td>{/snippet}
        </Table>
        <button type="button" onclick={() => (asked = { act: 'clear', name })}>{t('webhook.clear')}</button>
      {/if}
    </Card>
  {:else}<div class="panel"><Empty icon={Webhook}><p>{t('webhooks.none')}</p></Empty></div>{/each}
</Shown>
{#if asked}
  {const { act, name } = $derived(asked)}
  <Ask title={act === 'add' ? t('webhook.add') : t(`webhook.${act}.of`, { name })} go={t(`webhook.${act}`)} {sending} {submit}
    close={() => (asked = undefined)}>
    {#if act === 'add'}
      <Input label={t('zone.name')} at="/name" bind:value={asked.name} maxlength={40} required hint={t('webhook.name.hint')} />
      <Input label={t('webhook.url')} at="/url" bind:value={typed.url} maxlength={500} type="url" required hint={t('webhook.url.hint')} />
      <Input label={t('webhook.certificates')} at="/certificates" bind:value={typed.certificates} rows={3} maxlength={32768}
        hint={t('webhook.certificates.hint')} />
    {:else}<p>{t(`webhook.${act}.help`)}</p>{/if}
    {#if act === 'clear'}<Cost change={{ clear_webhook: name }} />{/if}
  </Ask>
{:else if once.webhook}
  <Secret title={t('webhook.secret')} help={t('webhook.secret.help')} secret={once.webhook} close={() => (once.webhook = '')} />
{/if}
