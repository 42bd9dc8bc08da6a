<script lang="ts">
  import { answer, api, Form, Head, Input, Note, type Schemas, Sending, t, to } from '../../office/kit'
  import DateField from '../../ui/DateField.svelte'
  import { horizonDays } from '../review/horizon'
  import { SetChange } from './change.svelte'
  import Preview from './Preview.svelte'

  /** The ids of the selected entries. Without them the form has filters. */
  let { entries }: { entries?: string[] | undefined } = $props()
  const form = $state({ status: '', category: '', reference: '', due: '', add: '', remove: '', review: '', assessment: '', reason: '' })
  const sending = new Sending()
  let change = $state.raw<SetChange | null>(null)
  /** The form as it was previewed. A preview of other values is not offered for writing. */
  let previewed = $state('')
  let unread = $state('')
  const current = $derived(change && (previewed === JSON.stringify(form) || change.phase !== 'previewed') ? change : null)

  const any = $derived(['', t('all')] as const)
  const statuses = $derived([any, ...(['draft', 'active', 'suspended'] as const).map((s) => [s, t(`status.${s}`)] as const)])
  const categories = $derived([any, ...(['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const)
    .map((c) => [c, t(`category.${c}`)] as const)])

  async function preview(): Promise<void> {
    const typed = $state.snapshot(form)
    const values = [typed.add, typed.remove].map((text) => ({ kind: 'countries' as const, text }))
    const read = await sending.run(values, (_, signal) => answer(api.POST('/v1/values/read', { body: { values }, signal })))
    unread = values.find((_, i) => read?.values[i]?.problem)?.text ?? ''
    change = null
    if (!read || unread) return
    previewed = JSON.stringify(typed)
    change = new SetChange({
      ...(entries && { entries }),
      filter: {
        ...(typed.status && { status: typed.status as Schemas['EntryStatus'] }),
        ...(typed.category && { category: typed.category as Schemas['Category'] }),
        case_reference: typed.reference.trim(),
        review_within: Number(typed.due),
      },
      add_releasable_to: read.values[0]?.countries ?? [],
      remove_releasable_to: read.values[1]?.countries ?? [],
      ...(typed.review && { review_by: `${typed.review}T00:00:00Z`, extension_assessment: typed.assessment.trim() }),
      reason: typed.reason.trim(),
    })
    await change.send(true)
  }
</script>

<Head title={t('many.title')} back={[to('entries'), t('nav.entries')]} />
<section class="panel">
  <p>{t('many.help')}</p>
  <Form {sending} go={t('many.preview')} submit={preview} label={t('many.title')}>
    {#if entries}
      <p><strong>{t('many.selected', { n: entries.length })}</strong></p>
    {:else}
      <h2>{t('many.which')}</h2>
      <div class="grid">
        <Input label={t('column.status')} at="/filter/status" bind:value={form.status} options={statuses} />
        <Input label={t('column.category')} at="/filter/category" bind:value={form.category} options={categories} />
        <Input label={t('many.case')} at="/filter/case_reference" bind:value={form.reference} maxlength={200} />
        <Input label={t('entries.due')} at="/filter/review_within" bind:value={form.due}
          options={[any, [String(horizonDays), t('many.due')]]} />
      </div>
    {/if}
    <h2>{t('many.what')}</h2>
    <div class="grid">
      <Input label={t('many.add')} at="/add_releasable_to" bind:value={form.add} maxlength={400} hint={t('many.countries')} />
      <Input label={t('many.remove')} at="/remove_releasable_to" bind:value={form.remove} maxlength={400} />
      <div class="field">
        <label for="f-review_by">{t('many.review')}</label>
        <DateField id="f-review_by" bind:value={form.review} />
      </div>
    </div>
    {#if form.review}
      <Input label={t('many.assessment')} at="/extension_assessment" bind:value={form.assessment} rows={2} maxlength={500}
        hint={t('many.assessment.hint')} />
    {/if}
    <Input label={t('reason')} at="/reason" bind:value={form.reason} maxlength={500} hint={t('reason.hint')} />
    {#if unread}<Note role="alert">{t('many.unread', { text: unread })}</Note>{/if}
  </Form>
</section>
{#if current}<Preview change={current} />{/if}
