<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { answer, api, Ask, country, date, day, Input, listDocumentTypes, Note, Refused, type Schemas, t } from '../../office/kit'
  import PostsToCall from '../../person/ending/PostsToCall.svelte'
  import Clashes, { type Clash } from '../../person/form/Clashes.svelte'
  import { type Choices, mergeEdits } from '../../person/form/merge'
  import { listStatuses } from './kind'
  import { editing, ReportDraft } from './report.svelte'

  let { of, done }: { of: ReportDraft; done: (warnings?: Schemas['Warning'][]) => Promise<void> } = $props()
  const draft = untrack(() => of) // The dialog is made anew for each draft.
  const { sending, stored: was } = draft
  let withdrawing = $state(false)
  /** The fields that somebody else changed too, while the person chooses. */
  let asking = $state.raw<{ of: Clash[]; choose: (choice: Choices) => void } | null>(null)
  function close() {
    if (editing.draft === draft) editing.draft = null
  }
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
    if (got) finish(got.warnings)
    else if (sending.problem instanceof Refused && sending.problem.problem.code === 'revision_conflict') {
      const params = { path: about().path }
      const now = await sending.run(params, (_, signal) => answer(api.GET('/v1/documents/{report}', { params, signal })))
      if (now) await merge(now, {})
    }
    return !!got
  }

  // A dialog that has left the screen meanwhile sends no event when it closes.
  let isShown = true
  onDestroy(() => (isShown = false))
  function finish(warnings?: Schemas['Warning'][]) {
    void done(warnings)
    if (!isShown) close()
  }

  /** Sets what was typed on the revision that somebody else made, once each field that both changed has a choice. */
  async function merge(now: Schemas['Report'], choices: Choices) {
    if (!(await draft.typed.read(sending, draft.listTyped)) || editing.draft !== draft) return
    const theirs = new ReportDraft(now).input
    const { value, clashes } = mergeEdits(new ReportDraft(was).input, draft.input, theirs, choices)
    if (!clashes.length) return void (editing.draft = new ReportDraft(now, value))
    const of = clashes.map((field) => {
      const [[label, own], [, other]] = [describe(draft.input)[field]!, describe(theirs)[field]!]
      return { field, label, mine: [{ text: own }], theirs: [{ text: other }] }
    })
    asking = { of, choose: (choice) => void merge(now, { ...choices, ...choice }) }
  }

  /** The label and value of each field that this form can change. */
  const describe = (r: Schemas['ReportInput']): Record<string, [string, string]> => ({
    type: [t('document.type'), t(`document.${r.type}`)],
    status: [t('column.status'), t(`report.${r.status}`)],
    number: [t('column.number'), r.number],
    number_to: [t('column.number_to'), r.number_to ?? '–'],
    issuer: [t('papers.issuer'), country(r.issuer)],
    reported: [t('column.reported'), date(r.reported)],
    keep_until: [t('column.expires_at'), r.keep_until ? day(r.keep_until) : '–'],
    reference: [t('column.case_reference'), r.reference],
  })

  async function withdraw(reason: string) {
    const got = await sending.run([was!.id, reason], (key, signal) => answer(api.POST('/v1/documents/{report}/withdraw', { params: { path: about().path, header: { 'Idempotency-Key': key } }, body: { reason }, signal })))
    if (got) finish(got.warnings)
    return !!got
  }
</script>

{#if withdrawing}
  <Ask title={t('report.withdraw.title')}
    go={t('entry.withdraw')} {sending} submit={withdraw} {close} reason={t('reason')} hint={t('reason.hint')}>
    <p>{t('report.withdraw.help')}</p>
    <PostsToCall ahead />
  </Ask>
{:else}
  <Ask title={was ? t('report.change.of', { number: was.number }) : t('report.add')} go={t('save')} {sending} submit={save}
    close={() => withdrawing || close()} unsaved={draft.isUnsaved}>
    <div class="grid">
      <Input label={t('document.type')} at="/type" bind:value={draft.type} options={listDocumentTypes()} />
      <Input label={t('column.status')} at="/status" bind:value={draft.status} options={listStatuses()} />
      <Input label={t('column.number')} at="/number" bind:value={draft.number} maxlength={100} spellcheck="false" />
      <Input label={t('column.number_to')} at="/number_to" bind:value={draft.numberTo} maxlength={100} spellcheck="false"
        hint={t('report.run.hint')} />
      <Input label={t('papers.issuer')} at="/issuer" bind:value={draft.issuer} maxlength={100}
        hint={draft.typed.nameCountries('country', draft.issuer) || t('document.issuer.hint')} />
      <Input label={t('column.reported')} at="/reported" bind:value={draft.reported} maxlength={100} />
      <Input label={t('column.expires_at')} at="/keep_until" bind:value={draft.keepUntil} maxlength={100} />
      <Input label={t('column.case_reference')} at="/reference" bind:value={draft.reference} maxlength={200}
        hint={t('report.reference.hint')} />
    </div>
    {#if asking}<Clashes {...asking} />
    {:else if draft.merged}<Note role="alert">{t('fault.revision_conflict')} {t('edit.theirs.help')}</Note>{/if}
    {#if was}<button type="button" class="quiet" onclick={() => (withdrawing = true)}>{t('report.withdraw')}</button>{/if}
  </Ask>
{/if}
