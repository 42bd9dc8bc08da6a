<script lang="ts">
  import Evidence from '../lead/Evidence.svelte'
  import type { Schemas } from '../lib/api'
  import { advice } from '../lib/words.svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import Instruction from '../referral/Instruction.svelte'
  import OtherLeads from '../referral/OtherLeads.svelte'
  import { findOverride } from '../referral/standing'
  import StopWarnings from '../referral/StopWarnings.svelte'
  import { to } from '../shell/route.svelte'
  import Icon from '../ui/Icon.svelte'
  import { describeListAge, nameOrder } from './names'
  import { queue } from './queue.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  // What must be known before anything else: the warnings, whom to call, the order, and that the entry has ended or changed.
  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const now = $derived(readFacts(record))
  const order = $derived(findOverride(record))
  const ending = $derived(record.block ? 'blocked' : readEnding(record))
  const { stop } = $derived(record)
  const isLedByOther = $derived(stop?.at_post && stop.record_id !== record.id)
  const isDecided = $derived(record.status !== 'possible')
  const needsAdvice = $derived(now?.unknown || now?.may_have_expired)
  const notice = $derived(record.instruction?.notice)
  // On a node that is cut off, the notice already says to ask the owner.
  const asksOwner = $derived(!ending && now?.stamp.connected)
  const reveal = (element: HTMLElement) => element.scrollIntoView({ block: 'center' })
</script>

{#snippet changedAction()}
  {#if record.action && now?.action && record.action !== now.action}
    <p>{t('changed.action', { before: t(`action.${record.action}`), now: t(`action.${now.action}`) })}</p>
  {/if}
  <p>{t('changed.untold')}</p>
{/snippet}

<StopWarnings {record} ofPapers={one.attachedWarnings} />
<Evidence persons={one.evidence} />
{#if stop && isLedByOther}
  <div class="order-box" data-order="other_lead" role="alert">
    <p><strong>{nameOrder(stop)}</strong></p>
    <a class="button" href={to('second', stop.record_id)}>{t('record.leading')}</a>
  </div>
{:else if order || isDecided}
  <div class="order-box" data-order={record.instruction?.order} role="alert"><Instruction {record} tag="h3" name="" ticket={false} /></div>
{:else if record.instruction && needsAdvice}
  <p class="problem" role="alert"><Icon /> {advice(record.instruction.advice)}</p>
{:else if record.instruction?.order === 'confirm'}
  <p class="problem" role="status"><strong>{advice(record.instruction.title)}</strong></p>
{/if}
<OtherLeads {record} records={queue.records} linked />
{#if ending && (!order || isLedByOther)}<p class="problem"><Icon /> {t(`ending.${ending}`)}</p>{/if}
{#if notice}<p class="problem" role="alert"><Icon /> {advice(notice)}</p>{/if}
{#if record.merged_from}<p class="hint">{t('record.merged')}</p>{/if}
{#if record.predates_restore && !record.history_gap}<p class="problem"><Icon /> {t('record.restored')}</p>{/if}
{#if record.stolen_machine}
  <p class="problem" role="alert"><Icon /> {t('record.stolen', { name: record.stolen_machine })}</p>
{/if}
{#if record.discreet && record.instruction?.order === 'decide' && !needsAdvice}
  <p class="problem"><Icon /> {advice(record.instruction.advice)}</p>
{/if}
{#each describeListAge(record) as text (text)}
  <p class="problem"><Icon /> {text}. {asksOwner ? t('stale.check') : ''}</p>
{/each}
{#if now?.changed || one.mustLookAgain}
  <div class="problem entry-changes">
    <p><strong><Icon /> {t('record.changed')}</strong></p>
    {#if now?.changes?.length}
      <!-- The words for all fields of an entry are many, and seldom needed here. -->
      {#await import('./Changes.svelte')}
        <p>{t('app.starting')}</p>
      {:then part}
        <part.default changes={now.changes} />
      {:catch}
        {@render changedAction()}
      {/await}
    {:else}{@render changedAction()}{/if}
    {#if one.mustLookAgain}
      <p role="alert" {@attach reveal}>{t('changed.look')}</p>
      <button type="button" onclick={() => one.acknowledge()}>{t('changed.seen')}</button>
    {/if}
  </div>
{/if}
