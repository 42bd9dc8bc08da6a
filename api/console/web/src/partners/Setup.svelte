<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import Cost from '../office/Cost.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'

  /** Names this country to its partners, and puts in force what its offline keys have signed. */
  type Props = { country: Schemas['CountryStatus']; done: () => Promise<void> }
  let { country: c, done }: Props = $props()
  const sending = new Sending()
  let step = $state<'name' | 'certify' | 'epoch' | 'replace' | null>(null)
  let name = $state('')
  let addresses = $state('')
  let keys = $state('')
  let isKeyLost = $state(false)
  let certificate = $state('')
  const lines = (text: string) => text.split('\n').map((l) => l.trim()).filter(Boolean)

  function begin(one: 'name' | 'certify' | 'epoch' | 'replace') {
    name = c.name ?? ''
    addresses = (c.addresses ?? []).join('\n')
    keys = (c.country_keys ?? []).join('\n')
    isKeyLost = false
    step = one
  }
  const header = (key: string) => ({ header: { 'Idempotency-Key': key } })
  async function save(reason: string) {
    const newKeys = (!c.set_up || isKeyLost) && { country_keys: lines(keys), keys_lost: isKeyLost }
    const setup = { name: name.trim(), addresses: lines(addresses), ...newKeys, threshold: c.threshold ?? 1 }
    const got = await sending.run([step, setup, certificate, reason], (key, signal) => {
      if (step === 'name') return answer(api.PUT('/v1/country', { params: header(key), body: setup, signal }))
      if (step === 'certify') return answer(api.PUT('/v1/country/certificate', { params: header(key), body: { certificate }, signal }))
      if (step === 'replace') return answer(api.POST('/v1/country/keys', { body: { reason }, signal }))
      return answer(api.POST('/v1/country/epoch', { params: header(key), body: { epoch: c.epoch ?? 1, reason }, signal }))
    })
    if (got) void done()
    return !!got
  }
</script>

{#if c.keys_unsigned}<Note>{t('obstacle.keys_unsigned')}</Note>{/if}
<div class="does">
  <button type="button" onclick={() => begin('name')}>{t(c.set_up ? 'country.change' : 'country.setup')}</button>
  {#if c.set_up}
    <button type="button" onclick={() => begin('certify')}>{t('country.certify')}</button>
    <button type="button" onclick={() => begin('epoch')}>{t('country.epoch')}</button>
    <button type="button" onclick={() => begin('replace')}>{t('replace.title')}</button>
  {/if}
</div>
{#if step === 'name'}
  <Ask title={t(c.set_up ? 'country.change' : 'country.setup')} go={t('edit.save')} {sending} submit={save} close={() => (step = null)}>
    <Input label={t('country.name')} at="/name" bind:value={name} maxlength={200} />
    <Input label={t('country.addresses')} at="/addresses" rows={2} bind:value={addresses} hint={t('country.addresses.hint')} />
    {#if c.set_up}<label class="check"><input type="checkbox" bind:checked={isKeyLost} /> {t('country_key.lost')}</label>{/if}
    {#if !c.set_up || isKeyLost}
      <Input label={t('country.keys')} at="/country_keys" rows={2} bind:value={keys} hint={t('country.keys.hint')} />
    {/if}
    {#if isKeyLost}<p>{t('country_key.lost.help')}</p>{/if}
  </Ask>
{:else if step === 'certify'}
  <Ask title={t('country.certify')} go={t('country.certify')} {sending} submit={save} close={() => (step = null)}>
    <p>{t('country.request')}</p>
    <pre class="id">{c.request}</pre>
    <Input label={t('country.signed')} at="/certificate" rows={5} bind:value={certificate} />
  </Ask>
{:else if step === 'replace'}
  {@const title = t('replace.title')}
  <Ask {title} go={title} {sending} submit={save} close={() => (step = null)} reason={t('reason')} hint={t('reason.hint')}>
    <p>{t('replace.help')}</p>
    <p>{t('replace.older')}</p>
    <Cost change={{ replace_keys: true }} />
  </Ask>
{:else if step === 'epoch'}
  <Ask title={t('country.epoch')} go={t('country.epoch')} {sending} submit={save} close={() => (step = null)} reason={t('reason')}
    hint={t('reason.hint')}>
    <p>{t('country.epoch.help')}</p>
    <Cost change={{ open_epoch: true }} />
  </Ask>
{/if}
