<script lang="ts">
  import { tick } from 'svelte'
  import { t } from '../lib/words.svelte'
  import { desk, type Loss } from './desk.svelte'
  import HeldScan from './HeldScan.svelte'
  import { listQuestions } from './question'
  import { type Origin, traveller } from './traveller.svelte'

  // Asks before something is lost. The safe answer has the focus, and Escape gives it too.
  let { loss, step, origin }: { loss: Loss; step: 'next' | 'edit'; origin?: Origin } = $props()
  const lead = $derived(traveller.answer?.lead)
  let dialog: HTMLDialogElement
  // Only the officer knows whether a scan is the document that was asked for, or the next traveller's.
  const mayBeAnswer = $derived(loss === 'unanswered' && desk.held && lead && listQuestions(lead).includes('document'))
  const skips = $derived(desk.unfinished && lead?.outcome === 'refer' && traveller.answer?.undecided.length)

  async function goBack() {
    const chosen = loss === 'verdict'
    dialog.close()
    desk.question = null
    await tick()
    if (chosen) document.querySelector<HTMLElement>('.verdict button.main')?.focus()
  }
</script>

<dialog class="question" aria-labelledby="question-title" aria-describedby="question-more" bind:this={dialog} oncancel={goBack}
  {@attach (element) => element.showModal()}>
  <h2 id="question-title">{t(`loss.${loss}`)}</h2>
  <p id="question-more">
    {t(loss === 'unanswered' && traveller.answer?.needsRetake ? 'loss.photo.more' : `loss.${loss}.more`)} {skips ? t('loss.skipped') : ''}
    {loss === 'unanswered' && lead?.question_receipt ? t('loss.unanswered.noted') : ''}
  </p>
  <HeldScan />
  <button type="button" class="main" onclick={goBack}>{t('loss.back')}</button>
  {#if mayBeAnswer}<button type="button" onclick={() => desk.answerWithHeldScan()}>{t('loss.unanswered.same')}</button>{/if}
  <button type="button" onclick={() => desk.takeStep(step, origin)}>{t(`loss.${step}`)}</button>
</dialog>
