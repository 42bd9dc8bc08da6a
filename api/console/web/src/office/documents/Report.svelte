<script lang="ts">
  import { answer, api, type Schemas } from '../../api'
  import { listDocumentTypes } from '../choices'
  import Ask from '../parts/Ask.svelte'
  import Input from '../parts/Input.svelte'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import { listStatuses } from './kind'
  import { ReportDraft } from './report.svelte'

  /** The report to change, null for a new one. */
  type Props = { report: Schemas['Report'] | null; done: () => Promise<void>; close: () => void }
  let { report, done, close }: Props = $props()
  const sending = new Sending()
  // The dialog is made anew for each report.
  const was = (() => report)()
  let withdrawing = $state(false)
  const draft = new ReportDraft(was)
  const about = () => ({ path: { report: was!.id }, header: { 'If-Match': `"${was!.revision}"` } })

  async function save() {
    if (!(await draft.typed.read(sending, draft.listTyped))) return false
    draft.typed.moveLabel(draft)
    const body = draft.input
    const got = await sending.run([was?.id, was?.revision, body], (key, signal) => {
      if (!was) return answer(api.POST('/v1/documents', { params: { header: { 'Idempotency-Key': key } }, body, signal }))
      const { path, header } = about()
      return answer(api.PUT('/v1/documents/{report}', { params: { path, header: { ...header, 'Idempotency-Key': key } }, body, signal }))
    })
    if (got) void done()
    return !!got
  }
  async function withdraw(reason: string) {
    const got = await sending.run([was!.id, reason], (key, signal) => answer(api.POST('/v1/documents/{report}/withdraw', { params: { path: about().path, header: { 'Idempotency-Key': key } }, body: { reason }, signal })))
    if (got) void done()
    return !!got
  }
</script>

{#if withdrawing}
  <Ask title={t('report.withdraw.title')} go={t('entry.withdraw')} {sending} submit={withdraw} {close} reason={t('reason')} hint={t('reason.hint')}><p>{t('report.withdraw.help')}</p></Ask>
{:else}
  <Ask title={was ? t('report.change.of', { number: was.number }) : t('report.add')} go={t('edit.save')} {sending} submit={save} close={() => withdrawing || close()}>
    <div class="grid">
      <Input label={t('document.type')} at="/type" bind:value={draft.type} options={listDocumentTypes()} />
      <Input label={t('document.state')} at="/status" bind:value={draft.status} options={listStatuses()} />
      <Input label={t('document.number')} at="/number" bind:value={draft.number} maxlength={100} spellcheck="false" />
      <Input label={t('column.number_to')} at="/number_to" bind:value={draft.numberTo} maxlength={100} spellcheck="false"
        hint={t('report.run.hint')} />
      <Input label={t('document.issuer')} at="/issuer" bind:value={draft.issuer} maxlength={100}
        hint={draft.typed.nameCountries('country', draft.issuer) || t('document.issuer.hint')} />
      <Input label={t('report.reported')} at="/reported" bind:value={draft.reported} maxlength={100} />
      <Input label={t('entry.expires')} at="/keep_until" bind:value={draft.keepUntil} maxlength={100} />
      <Input label={t('entry.reference')} at="/reference" bind:value={draft.reference} maxlength={200} hint={t('report.reference.hint')} />
    </div>
    {#if was}<button type="button" class="quiet" onclick={() => (withdrawing = true)}>{t('report.withdraw')}</button>{/if}
  </Ask>
{/if}
