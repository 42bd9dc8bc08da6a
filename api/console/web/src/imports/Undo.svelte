<script lang="ts">
  import { untrack } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import { confirmCost } from '../office/cost'
  import Fault from '../office/parts/Fault.svelte'
  import Form from '../office/parts/Form.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import type { Kind } from './kinds'

  /** phase is that of the import on the screen, which joins the past ones when it is written. */
  let { kind, phase }: { kind: Kind; phase?: string } = $props()
  const sending = new Sending()
  const past = new Reading<Schemas['PastImportList']>(() => answer(api.GET('/v1/imports')))
  const offered = $derived((past.value?.items ?? []).filter((one) => !!one.documents === (kind.name === 'documents')))
  let open = $state(false)
  let chosen = $state('')
  let typed = $state('')
  const batch = $derived(chosen || typed)
  let reason = $state('')
  let done = $state('')

  $effect(() => {
    void [phase, done]
    if (open) void untrack(() => past.look())
  })

  function describeImport({ batch, label, at, written, undone }: Schemas['PastImport']) {
    const text = t('undo.past', { label: label || batch, at: moment(at), n: written })
    return [batch, undone ? `${text} ${t('undo.already', { n: undone })}` : text] as const
  }

  async function undo() {
    done = ''
    if (!(await confirmCost(kind.name === 'documents' ? { undo_reports: batch.trim() } : { undo_import: batch.trim() }))) return
    const got = await sending.run([batch, reason], (key, signal) => kind.undo(batch.trim(), reason.trim(), key, signal))
    if (got) done = t('undo.done', { undone: got.undone, kept: got.kept })
    if (got?.relisted) done += ` ${t('relisted.yes', { n: got.relisted })}`
    if (got?.not_relisted) done += ` ${t('relisted.no', { n: got.not_relisted })}`
  }
</script>

<details bind:open>
  <summary>{t('undo.title')}</summary>
  <div class="panel">
    <p>{t('undo.help')}</p>
    <Fault of={past.problem} />
    <Form {sending} go={t('undo.go')} submit={undo} label={t('undo.title')}>
      {#if offered.length}
        <Input label={t('undo.which')} at="/past" bind:value={chosen} options={[['', t('choose')], ...offered.map(describeImport)]} />
      {/if}
      {#if !chosen}
        <Input label={t('undo.batch')} at="/batch" bind:value={typed} maxlength={64} spellcheck="false" hint={t('undo.other')} />
      {/if}
      <Input label={t('reason')} at="/reason" bind:value={reason} maxlength={500} hint={t('reason.hint')} />
    </Form>
    {#if done}<Note tone="good" role="status">{done}</Note>{/if}
  </div>
</details>
