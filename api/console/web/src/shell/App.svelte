<script lang="ts">
  import { untrack } from 'svelte'
  import Lock from '../account/Lock.svelte'
  import { session } from '../account/session.svelte'
  import SignIn from '../account/SignIn.svelte'
  import { desk } from '../desk/desk.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { come } from '../lib/api'
  import { age, t } from '../lib/words.svelte'
  import { referrals } from '../referral/referrals.svelte'
  import { recovered } from '../referral/skipped'
  import { listUnsent } from '../referral/unsent'
  import Icon from '../ui/Icon.svelte'
  import { showTypeface } from '../ui/typeface'
  import { hasTwoColumns } from '../ui/width.svelte'
  import Current from './Current.svelte'
  import Header from './Header.svelte'
  import Kept from './Kept.svelte'
  import LeaveQuestion from './LeaveQuestion.svelte'
  import Navigation from './Navigation.svelte'
  import OtherNodes from './OtherNodes.svelte'
  import { begin, route } from './route.svelte'
  import { isOutdated, reloadConsole } from './upgrade.svelte'

  const where = $derived(session.phase === 'in' && route.screen ? `${t(route.screen.title)} · ` : '')
  // An officer's few tabs fit into the header of a wide screen.
  const hasTabs = $derived(session.me?.role === 'officer' && hasTwoColumns())
  const doubt = $derived(session.me?.stamp.clock_doubt)
  function skip(e: MouseEvent) {
    e.preventDefault()
    begin()
  }
  // What was typed, the leads and the unsent verdicts are in memory alone, whichever screen is open.
  function leaving(e: BeforeUnloadEvent) {
    if (!session.unsent && traveller.empty && !session.hasUntreatedLead() && !session.describeOpenWork()) return
    e.preventDefault()
    e.returnValue = true // Chrome before version 119 asks only then.
  }

  $effect.pre(showTypeface)

  // The other roles learn of decisions and releases in the second line's queue.
  const officer = $derived(session.me?.role === 'officer' && ['in', 'locked'].includes(session.phase) && session.me.id)
  $effect(() => {
    void session.phase // A sign-out that did not go through has stopped the referrals.
    if (officer) untrack(() => referrals.start())
  })

  // What finishes a check is loaded ahead, because an upgraded node no longer has this version's files.
  $effect(() => {
    if (!session.may('verdicts.give')) return
    void Promise.allSettled([import('../referral/attachment'), import('../lead/details/Details.svelte'), import('./Preferences.svelte')])
    if (hasTwoColumns()) import('../lead/details/DeskComparison.svelte').catch(() => {})
  })
</script>

{#snippet notice(locked: boolean)}
  {#if officer}{#await come(() => import('../referral/Notice.svelte')) then part}<part.default {locked} />{/await}{/if}
{/snippet}

<svelte:window onbeforeunload={leaving} />

<svelte:head><title>{session.waiting ? `(${session.waiting}) ` : ''}{where}{t('app.title')}</title></svelte:head>

{#if session.phase === 'starting'}
  <main class="narrow"><p role="status">{t('app.starting')}</p></main>
{:else if session.phase === 'out' || (session.phase === 'locked' && session.next)}
  {#if !session.reachable}
    <p class="problem" role="status"><Icon /> {t('status.lost', { age: age(session.now - session.heard) })}.</p>
    <OtherNodes withRadio />
  {/if}
  <SignIn />
{:else if session.phase === 'change'}
  {#await come(() => import('../account/NewPassword.svelte')) then screen}<screen.default />{/await}
{:else if session.phase === 'enrol'}
  {#await come(() => import('../passkey/Due.svelte')) then due}<due.default />{/await}
{:else if session.phase === 'locked'}
  {#if desk.held}<aside class="problem"><p role="status">{t('scan.locked')}</p></aside>{/if}
  {@render notice(true)}
  {#if !session.reachable}<OtherNodes withRadio />{/if}
  <Lock />
{:else}
  <a class="skip" href="#content" onclick={skip}>{t('app.skip')}</a>
  {@render notice(false)}
  <Header {hasTabs} />
  {#if isOutdated()}
    <aside class="problem" aria-label={t('upgrade.go')}>
      <p role="status">{t('upgrade.notice')} <button class="quiet" onclick={reloadConsole}>{t('upgrade.go')}</button></p>
    </aside>
  {/if}
  {#if !hasTabs}<Navigation />{/if}
  {#if doubt && doubt.machine > doubt.trusted && session.may('cluster.manage')}
    {#await import('../today/ConfirmDate.svelte').catch(() => null) then part}{#if part}<part.default />{/if}{/await}
  {/if}
  {#await recovered.then(listUnsent) then unsent}
    {#if unsent.length}
      {#await come(() => import('../shift/Stranded.svelte')) then part}<part.default />{/await}
    {/if}
  {/await}
  <!-- The search form makes this offer beside its button. -->
  {#if !session.reachable && (route.screen?.at !== 'search' || traveller.state === 'answered')}<OtherNodes />{/if}
{/if}
<Kept><Current /></Kept>
{#if session.asksToLeave}<LeaveQuestion />{/if}
