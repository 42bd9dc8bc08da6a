<script lang="ts">
  import { untrack } from 'svelte'
  import { advice, answer, api, clearTyped, Form, Input, keepTyped, Note, Refused, type Schemas, Sending, t, to } from '../../office/kit'
  import End from '../../person/ending/End.svelte'
  import Facts from '../../person/Facts.svelte'
  import { nameEntry } from '../../person/told'
  import { instant, through } from '../../person/form/draft.svelte'
  import { describePlace } from '../../person/stops'
  import InFavour from '../../stop/InFavour.svelte'
  import Marks from '../../stop/Marks.svelte'
  import { type Due, proposeDates } from './due'
  import { horizonDays } from './horizon'

  // One entry of the review queue. Each entry gets a component of its own, so that no assessment is carried over.
  type Props = {
    entry: Schemas['Entry']
    due: Due
    given: string[]
    advance: (outcome: 'kept' | 'ended' | 'skipped', written?: Schemas['EntryWritten']) => void
    reread: () => void
  }
  let { entry, due, given, advance, reread }: Props = $props()
  const sending = new Sending()
  const typed = untrack(() => keepTyped(`review/${entry.id}/${entry.review_by}`, () => ({ ...proposeDates(entry), assessment: '' })))
  const { assessment } = $derived(typed)
  let isEnding = $state(false)

  async function keep() {
    if (typed.review <= entry.review_by.slice(0, 10) && typed.end <= entry.expires_at.slice(0, 10)) {
      sending.problem = t('due.later')
      return
    }
    if (given.includes(assessment.trim())) {
      sending.problem = t('rule.review_repeated')
      return
    }
    const body = {
      review_by: instant(typed.review, entry.review_by),
      expires_at: through(typed.end, entry.expires_at),
      extension_assessment: assessment.trim(),
    }
    const { id, revision } = entry
    const written = await sending.run([body, revision], (key, signal) => answer(api.PATCH('/v1/entries/{entry}', {
      params: { path: { entry: id }, header: { 'If-Match': `"${revision}"`, 'Idempotency-Key': key } }, body, signal,
    })))
    if (written) {
      given.push(body.extension_assessment)
      clearTyped(typed)
      advance('kept', written)
    } else if (sending.problem instanceof Refused && sending.problem.problem.code === 'revision_conflict') reread()
  }

  /** Puts the cursor into the assessment, from which two keys lead on. A tablet's keyboard would cover the entry, so it stays down. */
  function takeKeys(panel: HTMLElement): void {
    const field = panel.querySelector('textarea')!
    if (matchMedia('(pointer: fine)').matches) field.focus({ preventScroll: true })
    field.onkeydown = (e) => {
      const isKeeping = e.key === 'Enter' && !e.shiftKey && !e.isComposing
      if (!isKeeping && !(e.altKey && e.key === 'ArrowDown')) return
      e.preventDefault()
      if (isKeeping) field.form?.requestSubmit()
      else if (!sending.busy && !e.repeat) advance('skipped')
    }
  }
</script>

<div class="halves">
  <section class="panel">
    <h2><a href={to('entries', entry.id)}><bdi>{nameEntry(entry)}</bdi></a></h2>
    {#if due.arrests?.some((stop) => stop.held_twice)}<Note role="alert"><strong>{t('due.twice')}</strong></Note>{/if}
    {#each due.arrests ?? [] as stop (stop.id)}
      <Note>
        <strong>{t(stop.measure ? 'end.executed' : 'stops.held')}</strong> · {describePlace(stop)}
        <InFavour lines={stop.in_favour} />
        <Marks of={stop.warnings} />
        {#if stop.to_check}<p>{advice(stop.to_check)}</p>{/if}
      </Note>
    {:else}
      <Note><strong>{t(`due.why.${due.why}`, { days: horizonDays })}</strong></Note>
    {/each}
    <Facts of={entry} />
  </section>
  <section class="panel" {@attach takeKeys}>
    <Form {sending} go={t('due.keep')} submit={keep}>
      <Input label={t('due.assessment')} at="/extension_assessment" rows={3} bind:value={typed.assessment} maxlength={500}
        hint={t('due.hint')} />
      <div class="grid">
        <Input label={t('due.review')} at="/review_by" type="date" bind:value={typed.review} />
        <Input label={t('due.end')} at="/expires_at" type="date" bind:value={typed.end} />
      </div>
      {#snippet buttons()}
        <button type="button" disabled={sending.busy} onclick={() => (isEnding = true)}>{t('entry.withdraw')}</button>
        <button type="button" disabled={sending.busy} onclick={() => advance('skipped')}>{t('due.next')}</button>
      {/snippet}
    </Form>
    <p class="hint">{t('due.keys')}</p>
  </section>
</div>
{#if isEnding}<End {entry} {assessment} done={(written) => advance('ended', written)} close={() => (isEnding = false)} />{/if}
