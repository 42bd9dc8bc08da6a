<script lang="ts">
  import { referrals } from '../referrals.svelte'
  import { to } from '../route.svelte'
  import { playOutcome } from '../sound'
  import { findOverride, readStage } from '../standing'
  import { traveller } from '../traveller.svelte'
  import { moment, t } from '../words.svelte'
  import Acknowledge from './Acknowledge.svelte'
  import EntryNow from './EntryNow.svelte'
  import Instruction from './Instruction.svelte'
  import Warnings from './Warnings.svelte'

  // The most urgent news of a referral. It stays above every screen until it is acknowledged. A locked screen names nobody.
  let { locked = false }: { locked?: boolean } = $props()
  const waiting = $derived(referrals.unseen.filter((r) => r.id !== referrals.displayed))
  const record = $derived(waiting[0])
  const news = $derived(record && record.id + readStage(record))
  const isAtDesk = $derived(Object.values(traveller.verdicts).some((form) => form.record?.id === record?.id))
  let height = $state(0)

  $effect(() => {
    if (news) playOutcome('need_more')
  })
  // The status bar, and whatever gets the focus, stay below the notice.
  $effect(() => {
    if (!news) return
    document.documentElement.style.setProperty('--notice-height', `${height}px`)
    return () => document.documentElement.style.removeProperty('--notice-height')
  })
</script>

{#if record}
  <aside class="referral-notice" data-stage={locked ? '' : readStage(record)} aria-label={t('decision.from')} bind:offsetHeight={height}>
    {#if locked}
      <p role="alert">{t('notice.locked')}</p>
    {:else}
      {#key news}
        <div role="alert">
          <p class="from">
            {t(record.colleague ? 'notice.colleague' : isAtDesk ? 'notice.present' : 'notice.earlier')} · {moment(record.searched_at)}
          </p>
          <div class="order-box" data-order={findOverride(record)}><Instruction {record} /></div>
          <Warnings {record} />
          <EntryNow {record} />
        </div>
        <div class="row">
          {#if record.receipt}<a class="button" href={to('shift', record.id)}>{t('notice.compare')}</a>{/if}
          <Acknowledge {record} />
          {#if waiting.length > 1}<a class="button" href={to('shift')}>{t('notice.more', { n: waiting.length - 1 })}</a>{/if}
        </div>
      {/key}
    {/if}
  </aside>
{/if}
