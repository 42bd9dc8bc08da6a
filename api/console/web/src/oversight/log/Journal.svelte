<script lang="ts">
  import { session } from '../../account/session.svelte'
  import { api, type Schemas } from '../../lib/api'
  import Form from '../../office/parts/Form.svelte'
  import Input from '../../office/parts/Input.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import Post from '../../settings/accounts/Post.svelte'
  import { to } from '../../shell/route.svelte'
  import Note from '../../ui/Note.svelte'
  import { receiveCourtFile } from './courtfile'
  import { findDay, spanDays } from './days'
  import Gaps from './Gaps.svelte'
  import { trail } from './inquiry.svelte'
  import { save } from './save'

  /** Writes what the logs of all nodes say of some days, signed for a court. */
  const sending = new Sending()
  const today = findDay(session.nodeNow)
  // The extract begins as the search that is on the screen.
  const { asked, found } = trail
  let since = $state(asked?.since.slice(0, 10) ?? today)
  let until = $state(asked?.until ? findDay(Date.parse(asked.until), 1) : today)
  let entry = $state((found?.nodes.length && asked?.entry) || '')
  let account = $state(asked?.account ?? '')
  let post = $state(asked?.post ?? '')
  let recipient = $state('')
  let reason = $state('')
  let written = $state('')
  let gaps = $state<Schemas['AuditGap'][]>([])

  async function write() {
    const body = {
      ...spanDays(since, until), recipient: recipient.trim(), reason: reason.trim(),
      ...(entry.trim() && { entry_id: entry.trim() }), ...(account.trim() && { account: account.trim() }), ...(post.trim() && { post: post.trim() }),
    }
    const got = await sending.run(body, (_, signal) =>
      receiveCourtFile(api.POST('/v1/audit/exports', { body, parseAs: 'blob', signal })))
    if (!got) return
    gaps = got.gaps
    save(got.file, (written = `journal-${since}.zip`))
  }
</script>

<p><a class="back" href={to('log')}>← {t('nav.log')}</a></p>
<h1>{t('journal.title')}</h1>
<p>{t('journal.help')}</p>
<section class="panel">
  <Form {sending} go={t('journal.go')} submit={write} label={t('journal.title')}>
    <Input label={t('journal.since')} at="/since" type="date" bind:value={since} max={today} />
    <Input label={t('journal.until')} at="/until" type="date" bind:value={until} max={today} />
    <Input label={t('journal.entry')} at="/entry_id" bind:value={entry} maxlength={60} hint={t('journal.entry.hint')} />
    <Input label={t('journal.account')} at="/account" bind:value={account} maxlength={200} />
    <Post label={t('journal.post')} bind:value={post} maxlength={200} />
    <Input label={t('dossier.recipient')} at="/recipient" bind:value={recipient} maxlength={200} hint={t('dossier.recipient.hint')} />
    <Input label={t('reason')} at="/reason" bind:value={reason} maxlength={300} hint={t('dossier.reason.hint')} />
  </Form>
  <Gaps {gaps} isFile />
  {#if written}<Note tone="good" role="status">{t('dossier.written', { name: written })}</Note>{/if}
</section>
