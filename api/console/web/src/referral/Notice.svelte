<script lang="ts">
  import { referrals } from './referrals.svelte'
  import { route, to } from '../shell/route.svelte'
  import { playOutcome } from '../lib/sound'
  import { findOverride, readStage } from './standing'
  import { traveller } from '../desk/traveller.svelte'
  import { moment, t } from '../lib/words.svelte'
  import Acknowledge from './Acknowledge.svelte'
  import EntryNow from './EntryNow.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import Instruction from './Instruction.svelte'
  import OtherLeads from './OtherLeads.svelte'
  import StopWarnings from './StopWarnings.svelte'
  import Who from './Who.svelte'

  // The most urgent news of a traveller. It stays above the screen until it is acknowledged or answered. A locked screen names nobody.
  let { locked = false }: { locked?: boolean } = $props()
  const waiting = $derived(referrals.unseen.filter((r) => r.id !== referrals.displayed))
  const record = $derived(waiting[0])
  const news = $derived(record && record.id + readStage(record))
  const isAtDesk = $derived(Object.values(traveller.verdicts).some((form) => form.record?.id === record?.id))
  const request = $derived(record && referrals.findRequest(record))
  const isOnShift = $derived(!locked && route.screen?.at === 'shift')
  // The shift's list has every notice, and no other traveller's face belongs above the page of one.
  const isShown = $derived(record && !(isOnShift && !route.id))
  let height = $state(0)
  let innerHeight = $state(0)
  // A tall notice scrolls with the page, or it would cover the warnings below it.
  const sticks = $derived(height < innerHeight / 3)

  $effect(() => {
    if (news) playOutcome('need_more')
  })
  // The status bar, and whatever gets the focus, stay below the notice.
  $effect(() => {
    if (!news || !isShown) return
    if (!sticks) return void scrollTo({ top: 0 })
    document.documentElement.style.setProperty('--notice-height', `${height}px`)
    return () => document.documentElement.style.removeProperty('--notice-height')
  })
</script>

<svelte:window bind:innerHeight />

{#if record && isShown}
  <aside class="referral-notice" data-stage={locked ? '' : readStage(record)} aria-label={t('decision.from')} bind:offsetHeight={height}
    style:position={sticks ? undefined : 'static'}>
    {#if locked}
      <p role="alert">{t('notice.locked')}</p>
    {:else if isOnShift}
      <div class="row"><a class="button" href={to('shift')}>{t('notice.others', { n: waiting.length })}</a></div>
    {:else}
      {@const from = t(record.colleague ? 'notice.colleague' : isAtDesk ? 'notice.present' : 'notice.earlier')}
      {#key news}
        <div role="alert">
          <Who {record} note="{from} · {moment(record.searched_at).slice(-5)}" />
          <div class="order-box" data-order={findOverride(record)}><Instruction {record} ticket={false} /></div>
          <StopWarnings {record} brief={record.status !== 'confirmed'} />
          {#if record.stop?.at_post}<Evidence persons={record.view?.evidence} part="doubts" />{/if}
          <OtherLeads {record} />
          <EntryNow {record} />
        </div>
        <div class="row">
          {#if request}<a class="button" href={to('shift', request.id)}>{t('notice.compare')}</a>{/if}
          <Acknowledge {record} />
          {#if waiting.length > 1}<a class="button" href={to('shift')}>{t('notice.more', { n: waiting.length - 1 })}</a>{/if}
        </div>
      {/key}
    {/if}
  </aside>
{/if}
