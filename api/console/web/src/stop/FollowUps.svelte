<script lang="ts">
  import { tick } from 'svelte'
  import { session } from '../account/session.svelte'
  import { languages } from '../lib/words.svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import type { Standing } from '../referral/standing'
  import Problem from '../ui/Problem.svelte'
  import Custody from './Custody.svelte'
  import type { Choice, FollowUpForm } from './followup.svelte'
  import { t } from './words'

  // What followed a hit, and its handover page, for the second line and for an officer who is alone.
  // isStale leaves only the release, until a change of the entry is read. version changes with the traveller's data.
  type Props = { record: Standing; form: FollowUpForm; isStale?: boolean; version?: number }
  let { record, form, isStale = false, version }: Props = $props()
  const id = $props.id()
  const offer = $derived(session.may('verdicts.give') ? record.instruction : undefined)
  const done = $derived(record.view?.custody ?? [])
  const isOnWord = $derived(form.isOnWord && offer?.takes_word)
  const ordered = $derived(offer?.measures?.filter((measure) => measure === 'released' || !isStale) ?? [])
  const measures: Choice[] = $derived(isOnWord ? ['arrested', 'refused', 'handed_over', 'released'] : ordered)
  const isEscape = $derived(form.measure === 'escaped' && offer?.takes_escape)
  const chosen = $derived(isEscape ? 'escaped' : measures.find((measure) => measure === form.measure))
  const isAgainstHim = $derived(chosen && chosen !== 'released' && !isEscape)
  const asksOwner = $derived(isAgainstHim && !isOnWord && (offer?.needs_owner || !session.me?.stamp.connected))
  const canPrint = $derived(chosen ? chosen === 'handed_over' : offer?.can_print && !isStale)
  const isUnrecorded = $derived(!chosen && form.printedFor && form.printedFor !== record.view?.held_by && ordered.includes('handed_over'))
  let recipient = $state<HTMLElement>()

  // The browser's own print command must not find a page that the record has outdated.
  const printed = $derived(
    [record.status, offer?.order, JSON.stringify(done), readEnding(record), readFacts(record)?.revision, version].join(),
  )
  $effect(() => {
    void printed
    return () => form.dropPage()
  })

  async function choose(measure: Choice) {
    form.measure = measure === chosen ? '' : measure
    if (measure === 'handed_over') form.recipient ||= record.view?.held_by ?? ''
    await tick()
    if (chosen === 'handed_over') recipient?.focus()
  }

  function recordPrinted() {
    form.measure = 'handed_over'
    form.recipient = form.printedFor ?? ''
    if (!asksOwner) void form.save(record)
  }

  // A document reader ends with Enter, which must record no measure.
  async function print(e: SubmitEvent) {
    e.preventDefault()
    if (chosen || !canPrint || form.doubted) return
    await form.print(record.id)
    if (!form.problem) form.printedFor = form.recipient.trim()
  }
</script>

{#if measures.length || done.length || canPrint || offer?.takes_escape}
  <form class="follow-ups" novalidate aria-labelledby={id} onsubmit={print}>
    <h3 {id}>{t(done.length ? 'follow.title' : 'follow.ask')}</h3>
    <Custody steps={done} {form} />
    {#if offer?.takes_word}
      <label class="check"><input type="checkbox" bind:checked={form.isOnWord} /> {t('custody.alone')}</label>
    {/if}
    {#if isOnWord}
      <label for="{id}-word">{t('custody.whose')}</label>
      <input id="{id}-word" bind:value={form.orderedBy} maxlength="200" autocomplete="off" />
      <p class="hint">{t('custody.alone.hint')}</p>
    {/if}
    <div class="measures">
      {#each measures as measure (measure)}
        <button type="button" class={measure} aria-pressed={chosen === measure} onclick={() => choose(measure)}>
          {t(`measure.${measure}`)}
        </button>
      {/each}
    </div>
    {#if asksOwner}<label class="check"><input type="checkbox" bind:checked={form.ownerAgreed} /> {t('follow.checked')}</label>{/if}
    {#if canPrint}
      {#if offer?.order === 'release'}<p class="hint">{t('handover.ended')}</p>{/if}
      <label for="{id}-to">{t('handover.recipient')}</label>
      <div class="fields">
        <input id="{id}-to" bind:this={recipient} bind:value={form.recipient} maxlength="200" autocomplete="off" />
        <select aria-label={t('handover.language')} bind:value={form.language}>
          {#each Object.entries(languages) as [code, name] (code)}<option value={code} lang={code}>{name}</option>{/each}
        </select>
        {#if !chosen}<button aria-disabled={form.busy}>{t(form.busy ? 'app.starting' : 'handover.print')}</button>{/if}
      </div>
    {/if}
    {#if isUnrecorded}
      <p class="problem" role="status">{t('handover.unrecorded')}</p>
      <button type="button" class="main" onclick={recordPrinted}>{t('handover.record')}</button>
    {/if}
    {#if offer?.takes_escape && (!chosen || isEscape)}
      <button type="button" class="quiet" aria-pressed={!!isEscape} onclick={() => choose('escaped')}>{t('measure.escaped')}</button>
    {/if}
    <Problem of={form.problem} />
    {#if chosen}
      <button type="button" class="main" aria-disabled={form.busy} onclick={() => form.save(record)}>
        {t(form.busy ? 'verdict.sending' : form.savesAndPrints ? 'follow.print' : 'follow.save')}
      </button>
    {/if}
  </form>
{/if}

<style>
  form { margin: .5rem 0; padding-bottom: .5rem; border-bottom: 1px solid var(--line); font-size: .9rem; }
  h3 { margin: 0; color: var(--ink); }
  .measures, .fields { display: flex; flex-wrap: wrap; gap: .4rem; margin: .3rem 0 .5rem; }
  .measures button { flex: 1 1 0; max-width: 16rem; padding: .3rem; line-height: 1.15; }
  /* In French a release reads much like a handover, so it must not look like one. */
  .released:not(:first-child) { margin-inline-start: .8rem; border-style: dashed; border-radius: 1.5rem; }
  [aria-pressed='true'] { border: 3px solid var(--main); }
  .fields input { flex: 1 1 9rem; width: 0; }
  select { width: auto; padding-inline: .3rem; }
  label { font-weight: 400; line-height: 1.2; }
</style>
