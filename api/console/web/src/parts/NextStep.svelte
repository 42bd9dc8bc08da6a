<script lang="ts">
  import { tick } from 'svelte'
  import type { Schemas } from '../api'
  import { desk } from '../desk.svelte'
  import { chooseRequest, listQuestions } from '../question'
  import { traveller } from '../traveller.svelte'
  import { t } from '../words.svelte'
  import HeldScan from './HeldScan.svelte'

  // The bar below a result. Its main button is the one thing to do now, and it has none while a verdict waits to be saved.
  // height is the bar's, in pixels.
  let { lead, height = $bindable() }: { lead: Schemas['Lead']; height: number } = $props()
  const asksMore = $derived(lead.outcome === 'need_more' && !desk.unfinished)
  const question = $derived(listQuestions(lead, traveller.failedPhotos)[0])
  const callsSecondLine = $derived(chooseRequest(lead, traveller.failedPhotos) === 'photo.failed')
  // The button stays in place while it sends, so that a second touch does not go on to the next traveller.
  let sending = $state(false)
  // While the second line waits for this officer's confirmation, going on is not the thing to do.
  const awaited = $derived(Object.values(traveller.verdicts).some((form) => form.answer?.awaits))
  const done = $derived(!desk.unfinished && !asksMore && !sending && !awaited)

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
  <div class="row steps-on">
    <button type="button" class:main={done} class:quiet={asksMore} onclick={() => desk.requestStep('next')}>{t('lead.next')}</button>
    {#if sending || desk.unfinished === 'lead' || desk.unfinished === 'document'}
      <button type="button" class="main" aria-disabled={sending} onclick={refer}>{t(sending ? 'verdict.sending' : 'lead.send')}</button>
    {:else if asksMore && question && !callsSecondLine}
      <button type="button" class="main" onclick={() => desk.answer(question)}>{t(`ask.${question}.go`)}</button>
    {/if}
  </div>
</div>
