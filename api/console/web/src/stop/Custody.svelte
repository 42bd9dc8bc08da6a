<!-- What was done with a traveller, each measure with its way back. One that is marked as an error stays in the list. -->
<script lang="ts">
  import { nameMeasure } from '../referral/instruction'
  import { moment, type Schemas, session, Tag } from '../shell/kit'
  import Act from './Act.svelte'
  import Event from './Event.svelte'
  import Events from './Events.svelte'
  import type { FollowUpForm } from './followup.svelte'
  import { nameAccount } from './names'
  import { choiceIcons } from './offers'
  import { t } from './words'

  let { steps = [], form }: { steps?: Schemas['CustodyStep'][]; form: FollowUpForm } = $props()
  const decides = $derived(session.may('verdicts.decide'))
  const identify = ({ follow_up }: Schemas['CustodyStep']) => follow_up.measure + follow_up.at
  const doubted = $derived(steps.find((step) => identify(step) === form.doubted))
</script>

{#if steps.length}
  <Events title={t('follow.title')}>
    {#each steps as step, i (i)}
      {const { measure, escaped, recipient, ordered_by, owner_agreed, call, by, by_login, at } = $derived(step.follow_up)}
      {const isOwn = $derived(by === session.me?.id)}
      <Event icon={choiceIcons[escaped ? 'escaped' : measure]} what={[nameMeasure(measure, escaped), recipient].filter(Boolean).join(' · ')}
        by="{nameAccount(by, by_login)}, {moment(at)}" isVoid={!!step.in_error}>
        {#if owner_agreed || call === 'made'}<Tag>{t('follow.agreed')}</Tag>
        {:else if call}<Tag tone="warn">{t('follow.no_call')}</Tag>{/if}
        {#if ordered_by}<Tag tone="warn">{t('custody.word', { name: ordered_by })}</Tag>{/if}
        {#if step.reviewed_by}
          <p>{t(step.in_error ? 'custody.in_error' : 'custody.reviewed', { name: step.reviewed_by })} <bdi>{step.in_error}</bdi></p>
        {/if}
        {#if step.awaits_review && decides && !isOwn}
          <p><button type="button" aria-disabled={form.busy} onclick={() => form.review(step, false)}>{t('custody.review')}</button></p>
        {/if}
        {#snippet action()}
          {#if !step.in_error && (decides || isOwn)}
            <button type="button" class="quiet" onclick={() => (form.doubted = identify(step))}>{t('custody.error')}</button>
          {/if}
        {/snippet}
      </Event>
    {/each}
  </Events>
{/if}
{#if doubted}
  {const step = $derived(doubted)}
  <Act title={t('custody.error.title', { measure: nameMeasure(step.follow_up.measure, step.follow_up.escaped) })} ignoresEnter
    label={t('custody.error.save')} isBusy={form.busy} problem={form.problem} save={() => form.review(step, true)}
    cancel={() => (form.doubted = '')}>
    <label>{t('custody.reason')}<input bind:value={form.reason} maxlength="200" /></label>
  </Act>
{/if}
