<!-- One act on the list's selection: its form, and then its preview. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { clearTyped, Form, Head, Input, keepTyped, Option, type Schemas, Sending, t, to } from '../../office/kit'
  import { TypedValues } from '../../office/typed'
  import { instant, through } from '../../person/form/draft.svelte'
  import NoPartner from '../../person/NoPartner.svelte'
  import { listWarrants, type Selection } from '../list'
  import { type Act, SetChange } from './change.svelte'
  import Preview from './Preview.svelte'

  let { act, selection }: { act: Act; selection: Selection } = $props()
  const { filter, persons } = $derived(selection)
  const kinds = ['executed', 'lifted', 'mistaken', 'expired'] as const
  const form = keepTyped(untrack(() => JSON.stringify([act, filter, persons?.map(({ id }) => id)])), () =>
    ({ add: '', remove: '', review: '', assessment: '', kind: '', end: '', reason: '' }))
  const sending = new Sending()
  const typed = new TypedValues()
  let change = $state.raw<SetChange | null>(null)
  /** The form as it was previewed. A preview of other values is not offered for writing. */
  let previewed = $state('')
  const current = $derived(change && (previewed === JSON.stringify(form) || change.phase !== 'previewed') ? change : null)
  const isWritten = $derived(change?.phase === 'written' || change?.phase === 'undone')
  $effect(() => void (isWritten && clearTyped(form)))
  const title = $derived(t(act === 'share' ? 'many.title' : `many.${act}.title`))
  const warrants = $derived(persons && (act === 'undo' ? persons.flatMap(({ own }) => own) : listWarrants(persons, act === 'relist')))

  function describeAct(): Omit<Schemas['SetChange'], 'filter' | 'reason'> {
    if (act === 'end') return { act, kind: form.kind as Schemas['EndKind'] }
    if (act !== 'share') return { act, ...(form.end && { expires_at: through(form.end) }) }
    return {
      add_releasable_to: typed.get('countries', form.add).countries ?? [],
      remove_releasable_to: typed.get('countries', form.remove).countries ?? [],
      ...(form.review && { review_by: instant(form.review), extension_assessment: form.assessment.trim() }),
    }
  }

  async function preview(): Promise<void> {
    if (sending.busy || change?.phase === 'writing') return
    change = null
    sending.problem = act === 'end' && !form.kind ? t('end.lacking') : null
    const listFields = () => (['add', 'remove'] as const).map((key) =>
      ({ pointer: `/${key}_releasable_to`, kind: 'countries' as const, text: form[key] }))
    if (sending.problem || !(await typed.read(sending, listFields))) return
    previewed = JSON.stringify(form)
    const which = warrants ? { entries: warrants.map(({ id }) => id), filter: act === 'undo' ? { batch: filter.batch! } : {} } : { filter }
    change = new SetChange({ ...which, ...describeAct(), reason: form.reason.trim() })
    await change.preview(sending)
    if (change?.phase === 'previewing') change = null
  }
</script>

<Head {title} back={[to('entries'), t('nav.entries')]} />
{#if !isWritten}
  <section class="panel">
    <p>
      {#if warrants}<strong>{t('many.selected', { n: warrants.length })}</strong>
      {:else}<strong>{t(Object.keys(filter).length ? 'many.filtered' : 'many.all')}</strong> <bdi>{filter.case}</bdi>{/if}
    </p>
    <p>{t('many.help')}</p>
    <Form {sending} go={t('many.preview')} submit={preview} label={title}>
      {#if act === 'share'}
        <div class="grid">
          <Input label={t('many.add')} at="/add_releasable_to" bind:value={form.add} maxlength={400} hint={t('many.countries')} />
          <Input label={t('many.remove')} at="/remove_releasable_to" bind:value={form.remove} maxlength={400} />
          <Input label={t('many.review')} at="/review_by" type="date" bind:value={form.review} />
        </div>
        <NoPartner codes={typed.get('countries', form.add).countries ?? []} />
        {#if form.review}
          <Input label={t('many.assessment')} at="/extension_assessment" bind:value={form.assessment} rows={2} maxlength={500}
            hint={t('many.assessment.hint')} />
        {/if}
      {:else if act === 'end'}
        <fieldset>
          <legend>{t('end.kind')}</legend>
          {#each kinds as one (one)}
            <Option title={t(`end.${one}`)} note={t(`end.${one}.effect`)} chosen={form.kind === one} choose={() => (form.kind = one)} />
          {/each}
        </fieldset>
      {:else if act === 'relist'}
        <Input label={t('due.end')} at="/expires_at" type="date" bind:value={form.end} hint={t('many.end.hint')} />
      {/if}
      <Input label={t('reason')} at="/reason" bind:value={form.reason} maxlength={500} hint={t('reason.hint')} />
    </Form>
  </section>
{/if}
{#if current}<Preview {act} change={current} stop={() => (current.phase === 'writing' ? current.sending : sending).cancel()} />{/if}
