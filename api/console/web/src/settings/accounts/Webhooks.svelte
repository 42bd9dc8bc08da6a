<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Cost from '../../office/Cost.svelte'
  import { once } from '../../office/once.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import Secret from '../../office/parts/Secret.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { day, t } from '../../office/words'

  /** Systems outside that are told what waits for the second line. */
  const hooks = new Reading<Schemas['WebhookList']>(() => answer(api.GET('/v1/webhooks')))
  const sending = new Sending()
  let adding = $state(false)
  let removing = $state('')
  let rotating = $state('')
  let clearing = $state('')
  let trying = $state('')
  let tried = $state.raw<(Schemas['WebhookTested'] & { name: string }) | null>(null)
  let name = $state('')
  let url = $state('')
  let certificates = $state('')
  onMount(() => hooks.look())

  async function add() {
    const body = { url: url.trim(), ...(certificates.trim() && { certificates }) }
    const path = { webhook: name.trim() }
    const got = await sending.run({ path, body }, (_, signal) => answer(api.PUT('/v1/webhooks/{webhook}', { params: { path }, body, signal })))
    if (!got) return false
    once.webhook = got.secret
    name = url = certificates = ''
    void hooks.look()
    return true
  }
  async function remove() {
    const path = { webhook: removing }
    const got = await sending.run(path, async (_, signal) => (await answer(api.DELETE('/v1/webhooks/{webhook}', { params: { path }, signal }))) ?? true)
    if (got) void hooks.look()
    return !!got
  }
  async function rotate() {
    const params = { path: { webhook: rotating } }
    const got = await sending.run(params, (_, signal) => answer(api.POST('/v1/webhooks/{webhook}/secret', { params, signal })))
    if (!got) return false
    once.webhook = got.secret
    void hooks.look()
    return true
  }
  async function clear() {
    const params = { path: { webhook: clearing } }
    const got = await sending.run(
      params,
      async (_, signal) => (await answer(api.DELETE('/v1/webhooks/{webhook}/set-aside', { params, signal }))) ?? true,
    )
    if (got) void hooks.look()
    return !!got
  }
  async function test(webhook: string) {
    trying = webhook
    tried = null
    const got = await answer(api.POST('/v1/webhooks/{webhook}/test', { params: { path: { webhook } } })).catch(() => ({ taken: false, fault: t('webhook.unanswered') }))
    tried = { ...got, name: webhook }
    trying = ''
  }
</script>

<header class="top">
  <h2>{t('webhooks.title')}</h2>
  <button type="button" onclick={() => (adding = true)}>{t('webhook.add')}</button>
</header>
<p>{t('webhooks.help')}</p>
<Shown of={hooks}>
  {#snippet children(l)}
    <Table label={t('webhooks.title')} heads={[t('key.label'), t('webhook.url'), t('account.since'), t('webhook.fault'), t('actions')]} rows={l.items} key={(w) => w.name} none={t('webhooks.none')}>
      {#snippet row(w)}
        <th scope="row">{w.name}</th>
        <td><bdi class="id">{w.url}</bdi></td>
        <td>
          {day(w.at)}
          {#if w.former_secret_until}<br />{t('webhook.former', { until: moment(w.former_secret_until) })}{/if}
        </td>
        <td>{w.disabled ? t('webhook.disabled') : w.fault || '–'}</td>
        <td class="act">
          <button type="button" class="quiet" aria-label={t('webhook.test.of', { name: w.name })} aria-disabled={!!trying} onclick={() => trying || test(w.name)}>{t('webhook.test')}</button>
          <button type="button" class="quiet" aria-label={t('webhook.rotate.of', { name: w.name })} onclick={() => (rotating = w.name)}>
            {t('webhook.rotate')}
          </button>
          <button type="button" class="quiet" aria-label={t('webhook.remove.of', { name: w.name })} onclick={() => (removing = w.name)}>{t('webhook.remove')}</button>
        </td>
      {/snippet}
    </Table>
    {#each l.items.filter((w) => w.set_aside?.length || w.given_up) as w (w.name)}
      {@const label = t('webhook.aside.of', { name: w.name })}
      {@const heads = [t('webhook.record'), t('webhook.changed'), t('webhook.fault')]}
      <header class="top">
        <h3>{label}</h3>
        <button type="button" onclick={() => (clearing = w.name)}>{t('webhook.clear')}</button>
      </header>
      <p>{t('webhook.aside.help')}</p>
      <Table {label} {heads} rows={w.set_aside ?? []} key={(m) => m.id} none="">
        {#snippet row(m)}
          <th scope="row"><bdi class="id">{m.adjudication_id}</bdi></th>
          <td>{moment(m.changed_at)}</td>
          <td>{m.fault}</td>
        {/snippet}
      </Table>
      {#if w.given_up}<p>{t('webhook.givenup', { n: w.given_up })}</p>{/if}
    {/each}
  {/snippet}
</Shown>
<p role="status">{#if tried}{tried.taken ? t('webhook.taken', { name: tried.name }) : t('webhook.refused', { name: tried.name, fault: tried.fault ?? '' })}{/if}</p>
{#if adding}
  <Ask title={t('webhook.add')} go={t('webhook.add')} {sending} submit={add} close={() => (adding = false)}>
    <Input label={t('key.label')} at="/name" bind:value={name} maxlength={40} pattern="[a-z0-9][a-z0-9\-]*" required spellcheck="false" hint={t('webhook.name.hint')} />
    <Input label={t('webhook.url')} at="/url" bind:value={url} maxlength={500} type="url" required hint={t('webhook.url.hint')} />
    <Input label={t('webhook.certificates')} at="/certificates" bind:value={certificates} rows={3} maxlength={32768} hint={t('webhook.certificates.hint')} />
  </Ask>
{:else if removing}
  <Ask title={t('webhook.remove.of', { name: removing })} go={t('webhook.remove')} {sending} submit={remove} close={() => (removing = '')}><p>{t('webhook.remove.help')}</p></Ask>
{:else if rotating}
  <Ask title={t('webhook.rotate.of', { name: rotating })} go={t('webhook.rotate')} {sending} submit={rotate} close={() => (rotating = '')}>
    <p>{t('webhook.rotate.help')}</p>
  </Ask>
{:else if clearing}
  <Ask title={t('webhook.aside.of', { name: clearing })} go={t('webhook.clear')} {sending} submit={clear} close={() => (clearing = '')}>
    <p>{t('webhook.clear.help')}</p>
    <Cost change={{ clear_webhook: clearing }} />
  </Ask>
{:else if once.webhook}
  <Secret title={t('webhook.secret')} help={t('webhook.secret.help')} secret={once.webhook} close={() => (once.webhook = '')} />
{/if}
