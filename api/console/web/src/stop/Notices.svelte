<!-- What must be known before acting on a record: that its entry has ended or changed, or that the node may know too little. -->
<script lang="ts">
  import { Info, WifiOff } from 'lucide'
  import { readEnding, readFacts } from '../referral/facts'
  import { findOverride } from '../referral/standing'
  import { advice, Line, type Schemas } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import { describeListAge, isLedByOther } from './names'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const now = $derived(readFacts(record))
  const ending = $derived(record.block ? 'blocked' : readEnding(record))
  const hasOwnOrder = $derived(!findOverride(record) && !isLedByOther(record))
  // The banner has the notice of a dissent.
  const notice = $derived(!(record.instruction?.has_dissent && hasOwnOrder) && record.instruction?.notice)
  // On a node that is cut off, the notice already says to ask the owner.
  const remedy = $derived(!ending && now?.stamp.connected ? t('stale.check') : '')
  const doubts = $derived([
    ending && (!findOverride(record) || isLedByOther(record)) && t(`ending.${ending}`),
    record.predates_restore && !record.history_gap && t('record.restored'),
    ...describeListAge(record).map((text) => `${text}. ${remedy}`),
  ])
  const reveal = (element: HTMLElement) => element.scrollIntoView({ block: 'center' })
</script>

{#snippet changedAction()}
  {#if record.action && now?.action && record.action !== now.action}
    <p>{t('changed.action', { before: t(`action.${record.action}`), now: t(`action.${now.action}`) })}</p>
  {/if}
  <p>{t('changed.untold')}</p>
{/snippet}

{#if notice}<div class="notice" role="alert"><Line tone="warn">{advice(notice)}</Line></div>{/if}
{#each doubts.filter(Boolean) as text, i (i)}<div class="notice"><Line tone="warn">{text}</Line></div>{/each}
{#if record.merged_from}<div class="notice"><Line icon={Info}>{t('record.merged')}</Line></div>{/if}
{#if record.unsent}<div class="notice"><Line icon={WifiOff}>{t('queue.unsent')}</Line></div>{/if}
{#if now?.changed || one.mustLookAgain}
  <section class="notice problem" aria-label={t('record.changed')}>
    <strong>{t('record.changed')}</strong>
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
      <Actions><button type="button" class="main" onclick={() => one.acknowledge()}>{t('changed.seen')}</button></Actions>
    {/if}
  </section>
{/if}

<style>
  .notice { font-size: var(--text-small); }
  .notice > :global(.note) { margin: 0; }
  .notice > :global(.fact) { padding: 0; color: var(--soft); }
</style>
