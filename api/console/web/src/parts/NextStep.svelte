<script lang="ts">
  import { tick } from 'svelte'
  import type { Schemas } from '../api'
  import { desk } from '../desk.svelte'
  import { readOutcome } from '../outcome'
  import { chooseRequest, listQuestions } from '../question'
  import { referrals } from '../referrals.svelte'
  import { session } from '../session.svelte'
  import { traveller } from '../traveller.svelte'
  import { moment, t } from '../words.svelte'
  import HeldScan from './HeldScan.svelte'

  // The bar below a result. Its main button is the one thing to do now, and it has none while a verdict waits to be saved.
  // height is the bar's, in pixels.
  let { lead, height = $bindable() }: { lead: Schemas['Lead']; height: number } = $props()
  const asksMore = $derived(traveller.hasOpenQuestion && !desk.unfinished)
  const question = $derived(traveller.needsRetake ? 'photo' : listQuestions(lead, traveller.failedPhotos)[0])
  const photoFailed = $derived(chooseRequest(lead, traveller.failedPhotos) === 'photo.failed')
  const referLabel = $derived(readOutcome(lead) === 'unsettled' && session.may('verdicts.decide') ? 'lead.open' : 'lead.send')
  // The button stays in place while it sends, so that a second touch does not go on to the next traveller.
  let sending = $state(false)
  // While the second line waits for this officer's confirmation, going on is not the thing to do.
  const awaited = $derived(Object.values(traveller.verdicts).some((form) => form.answer?.awaits))
  const done = $derived(!desk.unfinished && !asksMore && !sending && !awaited)
  /** The waiting referrals that may be this traveller's, and the times of their searches. */
  const earlier = $derived(lead.open_referrals?.filter((r) => traveller.undecided.some((f) => f.subject?.entry_id === r.entry_id)) ?? [])
  const times = $derived(desk.unfinished === 'verdict' ? [] : [...new Set(earlier.map((r) => r.searched_at))])

  /** Follows the records of an earlier search of this traveller. */
  async function joinSearch(time: string) {
    for (const referral of earlier.filter((r) => r.searched_at === time)) {
      traveller.verdicts[referral.entry_id]!.joined = referral
      referrals.adoptRecord(referral.id)
    }
    referrals.start()
    await tick()
    showAnswer()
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
    answer?.scrollIntoView({ block: 'nearest' })
    answer?.focus({ preventScroll: true })
  }
</script>

<div class="go" bind:offsetHeight={height}>
  <HeldScan />
  {#if times.length}
    <fieldset class="same-traveller">
      <legend>{t('again.question')}</legend>
      <div class="row">
        {#each times as time (time)}
          <button type="button" onclick={() => joinSearch(time)}>{t('again.same', { time: moment(time).slice(-5) })}</button>
        {/each}
      </div>
    </fieldset>
  {/if}
  <div class="row steps-on">
    <button type="button" class:main={done} class:quiet={asksMore} onclick={() => desk.requestStep('next')}>{t('lead.next')}</button>
    {#if sending || desk.unfinished === 'lead' || desk.unfinished === 'document'}
      <button type="button" class="main" aria-disabled={sending} onclick={refer}>
        {t(sending ? 'verdict.sending' : times.length ? 'again.other' : referLabel)}
      </button>
    {:else if asksMore && question && !photoFailed}
      <button type="button" class="main" onclick={() => desk.answer(question)}>{t(`ask.${question}.go`)}</button>
    {/if}
  </div>
</div>
