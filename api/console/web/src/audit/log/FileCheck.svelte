<!-- Says whether a court file or a signed extract is intact, and whose it is. -->
<script lang="ts">
  import { base64 } from '../../camera/photo'
  import { answer, api, Card, country, Fault, moment, Note, type Schemas, Sending, t } from '../../office/kit'
  import Gaps from './Gaps.svelte'

  const maxBytes = 30 * 2 ** 20
  const sending = new Sending()
  let file = $state.raw<File>()
  let found = $state.raw<Schemas['CourtFileCheck']>()

  async function check({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    const chosen = input.files?.[0]
    if (!chosen) return
    input.value = '' // The same file can be chosen again.
    sending.cancel()
    ;[file, found, sending.problem] = [chosen, undefined, null]
    const send = async (_: string, signal: AbortSignal) =>
      answer(api.POST('/v1/audit/checks', { body: { file: await base64({ bytes: chosen }) }, signal }))
    const got = chosen.size > maxBytes ? { result: 'too_large' as const } : await sending.run(chosen.name, send)
    if (file === chosen) found = got
  }
</script>

<Card title={t('check.title')}>
  <p class="hint">{t('check.help')}</p>
  <label class="button main"><input type="file" class="unseen" onchange={check} />{t('file.choose')}</label>
  <Fault of={sending.problem} />
  <div role="status">
    {#if file}<p class="id"><strong><bdi>{file.name}</bdi></strong> {sending.busy ? t('verdict.sending') : ''}</p>{/if}
    {#if found?.signed}
      {const { own, extract, authority, node, made_by, made_at, recipient, fingerprint, ...signed } = $derived(found.signed)}
      <Note tone={own ? 'good' : 'warn'}>{t(own ? 'check.own' : 'check.foreign')}</Note>
      <dl class="told">
        <dt>{t(own ? 'check.signer' : 'check.claimed')}</dt><dd><bdi>{country(signed.country)}, {authority} ({node})</bdi></dd>
        <dt>{t(extract ? 'journal.title' : 'dossier')}</dt><dd><bdi>{made_by}</bdi>, {moment(made_at)}</dd>
        <dt>{t('dossier.recipient')}</dt><dd><bdi>{recipient}</bdi></dd>
        <dt>{t('check.fingerprint')}</dt><dd>{fingerprint}</dd>
      </dl>
    {:else if found && found.result !== 'intact'}
      <Note tone={found.result === 'changed' ? 'danger' : 'warn'}>{t(`check.${found.result}`)}</Note>
    {/if}
  </div>
  <Gaps gaps={found?.gaps ?? []} isFile />
</Card>
