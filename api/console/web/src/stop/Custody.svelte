<script lang="ts">
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import { nameMeasure } from '../referral/instruction'
  import type { FollowUpForm } from './followup.svelte'
  import { nameAccount } from './names'
  import { t } from './words'

  // What was done with a traveller. A measure that is marked as an error stays in the list.
  let { steps, form }: { steps: Schemas['CustodyStep'][]; form: FollowUpForm } = $props()
  const id = $props.id()
  const decides = $derived(session.may('verdicts.decide'))
</script>

<div role="status">
  {#each steps as step, i (i)}
    {@const { measure, escaped, recipient, ordered_by, owner_agreed, by, by_login, at } = step.follow_up}
    {@const isOwn = by === session.me?.id}
    {@const isDoubted = form.doubted === measure + at}
    <div class="step">
      <p>
        <strong class:in-error={step.in_error}>{nameMeasure(measure, escaped)}{#if recipient}&nbsp;· <bdi>{recipient}</bdi>{/if}</strong>
        <span class="hint">{nameAccount(by, by_login)}, {moment(at)}</span>
        {#if owner_agreed}<span class="mark">{t('follow.agreed')}</span>{/if}
        {#if ordered_by}<span class="mark">{t('custody.word', { name: ordered_by })}</span>{/if}
        {#if step.reviewed_by}
          <span class="mark">
            {t(step.in_error ? 'custody.in_error' : 'custody.reviewed', { name: step.reviewed_by })} <bdi>{step.in_error}</bdi>
          </span>
        {/if}
      </p>
      {#if !step.in_error && (decides || isOwn)}
        <button type="button" class="quiet" aria-expanded={isDoubted} onclick={() => (form.doubted = isDoubted ? '' : measure + at)}>
          {t('custody.error')}
        </button>
      {/if}
    </div>
    {#if step.awaits_review && decides && !isOwn}
      <button type="button" aria-disabled={form.busy} onclick={() => form.review(step, false)}>{t('custody.review')}</button>
    {/if}
    {#if isDoubted}
      <label for="{id}-{i}">{t('custody.reason')}</label>
      <input id="{id}-{i}" bind:value={form.reason} maxlength="200" autocomplete="off" />
      <button type="button" aria-disabled={form.busy} onclick={() => form.review(step, true)}>{t('custody.error.save')}</button>
    {/if}
  {/each}
</div>

<style>
  .step { display: flex; align-items: center; justify-content: space-between; gap: .4rem; }
  .step button { flex: none; }
  p { margin: .2rem 0; overflow-wrap: anywhere; }
  .in-error { text-decoration: line-through; }
  input { margin-bottom: .4rem; }
</style>
