<script lang="ts">
  import { api, type Schemas } from '../../lib/api'
  import Form from '../../office/parts/Form.svelte'
  import Input from '../../office/parts/Input.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import { to } from '../../shell/route.svelte'
  import Note from '../../ui/Note.svelte'
  import { receiveCourtFile } from './courtfile'
  import Gaps from './Gaps.svelte'
  import { save } from './save'

  /** Writes the signed file on a hit for a court. */
  let { id }: { id: string } = $props()
  const sending = new Sending()
  let recipient = $state('')
  let reason = $state('')
  let unconfirmed = $state(false)
  let written = $state('')
  let gaps = $state<Schemas['AuditGap'][]>([])

  async function write() {
    const body = { recipient: recipient.trim(), reason: reason.trim(), unconfirmed }
    const params = { path: { adjudication: id } }
    const got = await sending.run([id, body], (_, signal) =>
      receiveCourtFile(api.POST('/v1/adjudications/{adjudication}/dossier', { params, body, parseAs: 'blob', signal })))
    if (!got) return
    gaps = got.gaps
    save(got.file, (written = `${id}.zip`))
  }
</script>

<p><a class="back" href={to('second', id)}>← {t('nav.second')}</a></p>
<h1>{t('dossier.title')}</h1>
<p>{t('dossier.help')}</p>
<section class="panel">
  <Form {sending} go={t('dossier.go')} submit={write} label={t('dossier.title')}>
    <Input label={t('dossier.recipient')} at="/recipient" bind:value={recipient} maxlength={200} hint={t('dossier.recipient.hint')} />
    <Input label={t('reason')} at="/reason" bind:value={reason} maxlength={300} hint={t('dossier.reason.hint')} />
    <label class="check"><input type="checkbox" bind:checked={unconfirmed} /> {t('dossier.unconfirmed')}</label>
  </Form>
  <Gaps {gaps} isFile />
  {#if written}<Note tone="good" role="status">{t('dossier.written', { name: written })}</Note>{/if}
</section>
