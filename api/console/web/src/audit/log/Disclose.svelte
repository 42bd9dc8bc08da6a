<!-- Asks for whom and why a signed file is written, saves it, and says what it lacks. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte'
  import { answer, Form, Input, keepTyped, Note, type Schemas, Sending, t } from '../../office/kit'
  import Gaps from './Gaps.svelte'
  import { save } from './save'

  type Ask = (why: { recipient: string; reason: string }, signal: AbortSignal) => Parameters<typeof answer>[0]
  type Props = { form: string; name: string; help: string; go: string; ask: Ask; children: Snippet }
  let { form, name, help, go, ask, children }: Props = $props()
  const sending = new Sending()
  const typed = keepTyped(untrack(() => form), () => ({ recipient: '', reason: '' }))
  let written = $state('')
  let gaps = $state<Schemas['AuditGap'][]>([])

  async function fetchFile(_: string, signal: AbortSignal) {
    const call = ask({ recipient: typed.recipient.trim(), reason: typed.reason.trim() }, signal)
    return { file: (await answer(call)) as Blob, lacking: (await call).response.headers.get('X-Vigie-Incomplete') ?? '' }
  }

  async function write() {
    const got = await sending.run(name, fetchFile)
    if (!got) return
    gaps = [...new URLSearchParams(got.lacking)].map(([reason, node]) => ({ reason, node }))
    save(got.file, (written = name))
  }
</script>

<section class="panel">
  <p>{help}</p>
  <Form {sending} {go} submit={write} label={go}>
    {@render children()}
    <div class="grid">
      <Input label={t('dossier.recipient')} at="/recipient" bind:value={typed.recipient} maxlength={200}
        hint={t('dossier.recipient.hint')} />
      <Input label={t('reason')} at="/reason" bind:value={typed.reason} maxlength={300} hint={t('dossier.reason.hint')} />
    </div>
  </Form>
  <Gaps {gaps} isFile />
  {#if written}<Note tone="good" role="status">{t('dossier.written', { name: written })}</Note>{/if}
</section>
