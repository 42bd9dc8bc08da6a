<script lang="ts">
  import { tick } from 'svelte'
  import type { Schemas } from '../api'
  import { readEnding, readFacts } from '../facts'
  import Problem from '../parts/Problem.svelte'
  import { session } from '../session.svelte'
  import type { Standing } from '../standing'
  import { languages, moment } from '../words.svelte'
  import type { FollowUpForm } from './followup.svelte'
  import { nameAccount } from './names'
  import { t } from './words'

  // What followed a hit, and its handover page, for the second line and for an officer who is alone.
  // isStale leaves only the release, until a change of the entry is read. version changes with the traveller's data.
  type Props = { record: Standing; form: FollowUpForm; done?: Schemas['FollowUp'][]; isStale?: boolean; version?: number }
  let { record, form, done = [], isStale = false, version }: Props = $props()
  const id = $props.id()
  const offer = $derived(session.may('verdicts.give') ? record.instruction : undefined)
  const measures = $derived(offer?.measures?.filter((measure) => measure === 'released' || !isStale) ?? [])
  const chosen = $derived(measures.find((measure) => measure === form.measure))
  const asksOwner = $derived(chosen && chosen !== 'released' && (offer?.needs_owner || !session.me?.stamp.connected))
  const canPrint = $derived(offer?.can_print && !isStale && (!chosen || chosen === 'handed_over'))
  let recipient = $state<HTMLElement>()

  // The browser's own print command must not find a page that the record has outdated.
  const printed = $derived(
    [record.status, offer?.order, record.measure, done.length, readEnding(record), readFacts(record)?.revision, version].join(),
  )
  $effect(() => {
    void printed
    return () => form.dropPage()
  })

  async function choose(measure: Schemas['Measure']) {
    form.measure = measure === chosen ? '' : measure
    await tick()
    if (chosen === 'handed_over') recipient?.focus()
  }

  // A document reader ends with Enter, which must record no measure.
  function print(e: SubmitEvent) {
    e.preventDefault()
    if (!chosen) void form.print(record.id)
  }
</script>

{#if measures.length || done.length || canPrint}
  <form class="follow-ups" novalidate aria-labelledby={id} onsubmit={print}>
    <h3 {id}>{t(done.length ? 'follow.title' : 'follow.ask')}</h3>
    <div role="status">
      {#each done as step, i (i)}
        <p>
          <strong>{t(`measure.${step.measure}`)}</strong>
          <span class="hint">{nameAccount(step.by, step.by_login)}, {moment(step.at)}</span>
          {#if step.owner_agreed}<span class="mark">{t('follow.agreed')}</span>{/if}
        </p>
      {/each}
    </div>
    <div class="measures">
      {#each measures as measure (measure)}
        <button type="button" aria-pressed={chosen === measure} onclick={() => choose(measure)}>{t(`measure.${measure}`)}</button>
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
  [aria-pressed='true'] { border: 3px solid var(--main); }
  .fields input { flex: 1 1 9rem; width: 0; }
  select { width: auto; padding-inline: .3rem; }
  label { font-weight: 400; line-height: 1.2; }
</style>
