<script lang="ts">
  import Form from '../parts/Form.svelte'
  import Input from '../parts/Input.svelte'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import type { Kind } from './kinds'
  import { t as edition } from './words'

  let { kind }: { kind: Kind } = $props()
  const sending = new Sending()
  let batch = $state('')
  let reason = $state('')
  let done = $state('')

  async function undo() {
    done = ''
    const got = await sending.run([batch, reason], (key, signal) => kind.undo(batch.trim(), reason.trim(), key, signal))
    if (got) done = t('undo.done', { undone: got.undone, kept: got.kept })
    if (got?.relisted) done += ` ${edition('relisted.yes', { n: got.relisted })}`
    if (got?.not_relisted) done += ` ${edition('relisted.no', { n: got.not_relisted })}`
  }
</script>

<details>
  <summary>{t('undo.title')}</summary>
  <div class="panel">
    <p>{t('undo.help')}</p>
    <Form {sending} go={t('undo.go')} submit={undo} label={t('undo.title')}>
      <Input label={t('undo.batch')} at="/batch" bind:value={batch} maxlength={64} spellcheck="false" />
      <Input label={t('reason')} at="/reason" bind:value={reason} maxlength={500} hint={t('reason.hint')} />
    </Form>
    {#if done}<p class="fine" role="status">✓ {done}</p>{/if}
  </div>
</details>
