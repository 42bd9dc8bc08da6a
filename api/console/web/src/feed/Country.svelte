<!-- What partners know this country by, and the acts that put in force what its offline keys have signed. -->
<script lang="ts">
  import { Act, answer, api, Card, day, Input, Note, type Schemas, Shown, startReading, t } from '../office/kit'

  let { changed }: { changed: () => unknown } = $props()
  const country = startReading((consistency) => answer(api.GET('/v1/country', { params: { query: { consistency } } })))
  const done = () => country.look().then(changed)
  const fillForm = (was?: Schemas['CountryStatus']) =>
    ({ name: was?.name ?? '', addresses: was?.addresses?.join('\n') ?? '', keys: was?.country_keys?.join('\n') ?? '', isLost: false })
  let form = $state(fillForm())
  let certificate = $state('')
  const splitLines = (text: string) => text.split('\n').map((line) => line.trim()).filter(Boolean)
  const asksKeys = $derived(!country.value?.set_up || form.isLost)
  const body = $derived({
    name: form.name.trim(), addresses: splitLines(form.addresses), threshold: country.value?.threshold ?? 1,
    ...(asksKeys && { country_keys: splitLines(form.keys), keys_lost: form.isLost }),
  })
</script>

<Shown of={country}>
  {#snippet children(own)}
    <div class="halves">
      <Card title={t('country.title')}>
        {#if !own.set_up}<Note>{t('country.absent')}</Note>
        {:else if own.certified && own.certified_until}
          <Note tone="good">{t('country.certified', { until: day(own.certified_until) })}</Note>
        {:else if !own.certified}<Note>{t('country.uncertified')}</Note>{/if}
        {#if own.keys_unsigned}<Note>{t('obstacle.keys_unsigned')}</Note>{/if}
        {#if own.fingerprint}<p>{t('country.fingerprint')}</p><p class="secret">{own.fingerprint}</p>{/if}
        {#if own.card}<details><summary>{t('country.card')}</summary><pre>{own.card}</pre></details>{/if}
        <div class="does">
          <Act label={t(own.set_up ? 'country.change' : 'country.setup')} go={t('save')} prepare={() => (form = fillForm(own))} {body}
            {done} send={({ header, signal }) => answer(api.PUT('/v1/country', { params: { header }, body, signal }))}>
            <Input label={t('country.name')} at="/name" bind:value={form.name} maxlength={200} />
            <Input label={t('country.addresses')} at="/addresses" rows={2} bind:value={form.addresses} hint={t('country.addresses.hint')} />
            {#if own.set_up}<label class="check"><input type="checkbox" bind:checked={form.isLost} /> {t('country_key.lost')}</label>{/if}
            {#if asksKeys}
              <Input label={t('country.keys')} at="/country_keys" rows={2} bind:value={form.keys} hint={t('country.keys.hint')} />
            {/if}
            {#if form.isLost}<p>{t('country_key.lost.help')}</p>{/if}
          </Act>
          {#if own.set_up}
            <Act label={t('country.certify')} help={t('country.request')} body={certificate} {done} send={({ header, signal }) =>
              answer(api.PUT('/v1/country/certificate', { params: { header }, body: { certificate }, signal }))}>
              <pre>{own.request}</pre>
              <Input label={t('country.signed')} at="/certificate" rows={5} bind:value={certificate} />
            </Act>
          {/if}
        </div>
      </Card>
      {#if own.set_up}
        <Card title={t('page.acts')}>
          <ul class="rows">
            <Act look="row" label={t('replace.title')} help={t('replace.help')} cost={{ replace_keys: true }} asksReason {done}
              send={({ reason, signal }) => answer(api.POST('/v1/country/keys', { body: { reason }, signal }))} />
            <Act look="row" label={t('country.epoch')} help={t('country.epoch.help')} cost={{ open_epoch: true }} asksReason {done}
              body={own.epoch} send={({ header, reason, signal }) =>
                answer(api.POST('/v1/country/epoch', { params: { header }, body: { epoch: own.epoch ?? 1, reason }, signal }))} />
          </ul>
        </Card>
      {/if}
    </div>
  {/snippet}
</Shown>
