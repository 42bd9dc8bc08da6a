<script lang="ts">
  import type { Schemas } from '../api'
  import { readEnding, readFacts } from '../facts'
  import Instruction from '../parts/Instruction.svelte'
  import { to } from '../route.svelte'
  import { findOverride } from '../standing'
  import { advice } from '../words.svelte'
  import { describeListAge } from './names'
  import type { Opened } from './record.svelte'
  import Released from './Released.svelte'
  import { t } from './words'

  // What must be known before anything else: that the entry has ended or changed, its warnings, and whom to call.
  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const now = $derived(readFacts(record))
  const order = $derived(findOverride(record))
  const ending = $derived(readEnding(record))
  const dangers = $derived((now?.warnings ?? one.entry?.warnings ?? []).map((w) => t(`card.warning.${w}`)))
  const warnings = $derived([...dangers, ...(one.entry?.caveats ?? [])])
  const contact = $derived(order !== 'call_owner' && (now?.contact ?? one.entry?.contact))
  const sibling = $derived(record.stop?.record_id !== record.id && order === 'other_lead' && record.stop?.record_id)
  const isHitWithoutAction = $derived(record.instruction?.state === 'hit' && !record.instruction.action)
  const needsAdvice = $derived(now?.unknown || now?.may_have_expired || isHitWithoutAction)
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

{#if order}
  {#key order}
    <div class="order-box" data-order={order} role="alert" {@attach reveal}>
      <Instruction {record} tag="h3" />
      {#if sibling}<a class="button" href={to('second', sibling)}><span class="warn">▲ {t('decision.sibling')}</span></a>{/if}
      <Released {record} />
    </div>
  {/key}
{:else if ending}
  <p class="problem"><span aria-hidden="true">▲</span> {t(`ending.${ending}`)}</p>
{:else if record.instruction && needsAdvice}
  <p class="problem" role="alert"><span aria-hidden="true">▲</span> {advice(record.instruction.advice)}</p>
{/if}
{#if notice}<p class="problem" role="alert"><span aria-hidden="true">▲</span> {advice(notice)}</p>{/if}
{#if record.merged_from}<p class="hint">{t('record.merged')}</p>{/if}
{#if warnings.length || contact}
  <div class="warnings">
    {#if warnings.length}<p class="danger"><span aria-hidden="true">▲</span> {warnings.join(' · ')}</p>{/if}
    {#if contact}<p>{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></p>{/if}
  </div>
{/if}
{#if record.predates_restore}<p class="problem"><span aria-hidden="true">▲</span> {t('record.restored')}</p>{/if}
{#if record.stolen_machine}
  <p class="problem" role="alert"><span aria-hidden="true">▲</span> {t('record.stolen', { name: record.stolen_machine })}</p>
{/if}
{#if record.discreet}<p class="problem"><span aria-hidden="true">▲</span> {t('record.discreet')}</p>{/if}
{#each describeListAge(record) as text (text)}
  <p class="problem"><span aria-hidden="true">▲</span> {text}. {asksOwner ? t('stale.check') : ''}</p>
{/each}
{#if now?.changed || one.mustLookAgain}
  <div class="problem entry-changes">
    <p><strong><span aria-hidden="true">▲</span> {t('record.changed')}</strong></p>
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
