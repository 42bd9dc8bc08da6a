<script lang="ts">
  import { ChevronDown, ChevronUp } from 'lucide'
  import { traveller } from '../desk/traveller.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import { playOutcome } from '../lib/sound'
  import { colon, t, timeOfDay } from '../lib/words.svelte'
  import { Icon, route, to } from '../shell/kit'
  import Acknowledge from './Acknowledge.svelte'
  import EntryNow from './EntryNow.svelte'
  import { wordInstruction } from './instruction'
  import Instruction from './Instruction.svelte'
  import { looks } from './looks'
  import OtherLeads from './OtherLeads.svelte'
  import { referrals } from './referrals.svelte'
  import { findOverride, readStage } from './standing'
  import StopWarnings from './StopWarnings.svelte'
  import Who from './Who.svelte'

  // The most urgent news of a traveller. It stays above the screen until it is acknowledged or answered. A locked screen names nobody.
  let { locked = false }: { locked?: boolean } = $props()
  const waiting = $derived(referrals.unseen.filter((r) => r.id !== referrals.displayed))
  const record = $derived(waiting[0])
  const news = $derived(record && record.id + readStage(record))
  const isAtDesk = $derived(traveller.answer?.forms.some((form) => form.record?.id === record?.id))
  const request = $derived(record && referrals.findRequest(record))
  const isOnShift = $derived(!locked && route.screen?.at === 'shift')
  // The shift's list has every notice, and no other traveller's face belongs above the page of one.
  const isShown = $derived(record && !(isOnShift && !route.id))
  // Above another traveller's check, an order is one line that says whom it is about. It is acknowledged only once it is unfolded.
  const isDeskBusy = $derived(traveller.state === 'answered' || traveller.interview.answering)
  const isBusy = $derived(route.screen?.at === 'search' ? isDeskBusy : route.id)
  let unfolded = $state('')
  const isUnfolded = $derived(unfolded === news)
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
  {const stage = $derived(readStage(record))}
  <aside class="referral-notice" data-tone={locked ? 'warn' : (looks[stage]?.[1] ?? 'warn')} aria-label={t('decision.from')}
    bind:offsetHeight={height} style:position={sticks ? undefined : 'static'}>
    {#if locked}
      <p class="gist" role="alert">{t('notice.locked')}</p>
    {:else if isOnShift}
      <a class="gist" href={to('shift')}>{t('notice.others', { n: waiting.length })}</a>
    {:else}
      {const from = $derived(t(record.colleague ? 'notice.colleague' : isAtDesk ? 'notice.present' : 'notice.earlier'))}
      {#key news}
        {#if isBusy}
          <div role="alert">
            <button type="button" class="gist" aria-expanded={isUnfolded} onclick={() => (unfolded = isUnfolded ? '' : news!)}>
              <Icon of={looks[stage]?.[0]} />
              <span><small>{from}</small> <Who {record} isBrief />{colon()}{wordInstruction(record).heading}</span>
              {#if waiting.length > 1}<b class="count">{waiting.length}</b>{/if}
              <Icon of={isUnfolded ? ChevronUp : ChevronDown} />
            </button>
          </div>
        {/if}
        {#if isUnfolded || !isBusy}
          <div class="card">
            <div role="alert">
              <Who {record} note="{from} · {timeOfDay(record.searched_at)}" />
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
          </div>
        {/if}
      {/key}
    {/if}
  </aside>
{/if}
