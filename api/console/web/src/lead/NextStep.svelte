<script lang="ts">
  import { tick } from 'svelte'
  import { session } from '../account/session.svelte'
  import { desk } from '../desk/desk.svelte'
  import HeldScan from '../desk/HeldScan.svelte'
  import { chooseRequest, listQuestions } from '../desk/question'
  import { traveller } from '../desk/traveller.svelte'
  import type { Schemas } from '../lib/api'
  import { t, timeOfDay } from '../lib/words.svelte'
  import { referrals } from '../referral/referrals.svelte'
  import { guardUnread } from '../ui/unread.svelte'
  import { readOutcome } from './outcome'

  // The bar below a result. Its main button is the one thing to do now, and it has none while a verdict waits to be saved.
  let { lead }: { lead: Schemas['Lead'] } = $props()
  const asksMore = $derived(traveller.hasOpenQuestion && !desk.unfinished)
  const question = $derived(traveller.needsRetake ? 'photo' : listQuestions(lead, traveller.failedPhotos)[0])
  const photoFailed = $derived(chooseRequest(lead, traveller.failedPhotos) === 'photo.failed')
  const referLabel = $derived(readOutcome(lead) === 'unsettled' && session.may('verdicts.decide') ? 'lead.open' : 'lead.send')
  // The button stays in place while it sends, so that a second touch does not go on to the next traveller.
  let sending = $state(false)
  // While the second line waits for this officer's confirmation, going on is not the thing to do.
  const awaited = $derived(Object.values(traveller.verdicts).some((form) => form.answer?.awaits))
  const done = $derived(!desk.unfinished && !asksMore && !sending && !awaited)
  /** The waiting referrals that may be this traveller's, and one of them for each stop. */
  const earlier = $derived(lead.open_referrals?.filter((r) => traveller.undecided.some((f) => f.subject?.entry_id === r.entry_id)) ?? [])
  const nameStop = (referral: Schemas['OpenReferral']) => referral.ticket ?? referral.searched_at
  const stops = $derived(earlier.filter((r, i) => earlier.findIndex((other) => nameStop(other) === nameStop(r)) === i))
  const unread = guardUnread(() => [lead, done])

  /** Follows the records of this traveller's earlier stop, and sends it the leads that it lacks. */
  async function joinStop(stop: string) {
    for (const referral of earlier.filter((r) => nameStop(r) === stop)) {
      traveller.verdicts[referral.entry_id]!.join(referral)
      referrals.adoptRecord(referral.id)
    }
    referrals.start()
    await refer()
  }

  /** Passes every candidate and reported document that has no verdict to the second line, and shows what the node says. */
  async function refer() {
    if (sending) return
    sending = true
    const given = traveller.undecided.map((form) => {
      form.choose('possible')
      return form.give()
    })
    await tick()
    showAnswer()
    await Promise.all(given)
    sending = false
    await tick()
    showAnswer()
  }

  function showAnswer() {
    const answer = document.querySelector<HTMLElement>('.verdict .problem') ?? document.querySelector<HTMLElement>('.verdict .taken')
    // The ticket heads the screen, beside the warnings.
    if (answer?.matches('.taken') && traveller.ticket) scrollTo({ top: 0 })
    else answer?.scrollIntoView({ block: 'nearest' })
    answer?.focus({ preventScroll: true })
  }
</script>

<div class="go" role="presentation" onclickcapture={unread.stopTap}>
  <HeldScan />
  {#if stops.length}
    <fieldset class="same-traveller">
      <legend>{t('again.question')}</legend>
      <div class="row">
        {#each stops as stop (stop.id)}
          <button type="button" aria-disabled={unread.isActive} onclick={() => joinStop(nameStop(stop))}>
            {#await import('./Waiting.svelte').catch(() => null) then part}{#if part}<part.default referral={stop} />{/if}{/await}
            {t('again.same', { time: timeOfDay(stop.searched_at) })}{#if stop.ticket}<strong>№ {stop.ticket}</strong>{/if}
          </button>
        {/each}
      </div>
    </fieldset>
  {/if}
  <div class="row steps-on">
    <button type="button" class={{ main: done, quiet: asksMore || traveller.undecided.length > 0 }} aria-disabled={unread.isActive}
      onclick={() => desk.requestStep('next')}>{t('lead.next')}</button>
    {#if sending || traveller.undecided.length}
      <button type="button" class={{ main: desk.unfinished !== 'verdict' }} aria-disabled={sending || unread.isActive} onclick={refer}>
        {t(sending ? 'verdict.sending' : stops.length ? 'again.other' : referLabel)}
      </button>
    {:else if asksMore && question && !photoFailed}
      <button type="button" class="main" aria-disabled={unread.isActive} onclick={() => desk.answer(question)}>
        {t(`ask.${question}.go`)}
      </button>
    {/if}
  </div>
</div>
