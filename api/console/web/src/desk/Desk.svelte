<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../account/session.svelte'
  import Camera from '../camera/Camera.svelte'
  import FrameQuestion from '../camera/FrameQuestion.svelte'
  import Picture from '../camera/Picture.svelte'
  import Shutter from '../camera/Shutter.svelte'
  import Lead from '../lead/Lead.svelte'
  import Searched from '../lead/Searched.svelte'
  import { t } from '../lib/words.svelte'
  import OtherNodes from '../shell/OtherNodes.svelte'
  import Icon from '../ui/Icon.svelte'
  import Problem from '../ui/Problem.svelte'
  import Answer from './Answer.svelte'
  import BirthFields from './BirthFields.svelte'
  import CannotAnswer from './CannotAnswer.svelte'
  import { desk } from './desk.svelte'
  import DocumentFields from './DocumentFields.svelte'
  import Family from './Family.svelte'
  import HeldScan from './HeldScan.svelte'
  import LossQuestion from './LossQuestion.svelte'
  import Papers from './Papers.svelte'
  import { answerFields } from './question'
  import TextField from './TextField.svelte'
  import { traveller } from './traveller.svelte'
  import Why from './Why.svelte'

  const { busy, camera, request, answer, origin } = $derived(traveller)
  const answering = $derived(traveller.interview.answering)
  /** The camera shows a document. A tablet cannot run it for the face at the same time. */
  let filming = $state(false)

  function search(e?: SubmitEvent) {
    e?.preventDefault()
    void desk.search({ takesFace: true })
  }
  function noteInput(e: Event) {
    desk.obstacle = ''
    traveller.changed((e.target as HTMLElement).id)
  }

  // A document may have been scanned while the screen was locked, or another one was open.
  onMount(() => {
    desk.open = true
    if (desk.held) void desk.receiveScan(desk.held)
    return () => (desk.open = false)
  })

  // What is typed outside of a field goes to the first one. A reader's lines are searched from whichever field they reach.
  function typed(e: KeyboardEvent) {
    const isText = /^[\p{L}\d]$/u.test(e.key) && !e.ctrlKey && !e.altKey && !e.metaKey
    if (!isText || (e.target as HTMLElement).closest('input, textarea, select, dialog') || traveller.state !== 'form') return
    const field = document.getElementById(answering ? (answerFields[answering][0] ?? '') : 'name') as HTMLInputElement | null
    field?.focus()
    field?.setSelectionRange(field.value.length, field.value.length)
  }
</script>

<svelte:window onkeydown={typed} />

<main id="content" class={['desk', { answered: traveller.state === 'answered', reading: desk.reading }]}>
  {#if desk.reading}<p class="scanning" role="status">{t('scan.reading')}</p>{/if}
  <form class="probe" onsubmit={search} oninput={noteInput} autocomplete="off" aria-labelledby="form-title">
    {#if answering && answer}
      <Searched lead={answer.lead} editable={false} />
      <Answer question={answering} />
    {:else}
      <h1 id="form-title" tabindex="-1">{t('nav.search')}</h1>
      {#if origin}<p class="hint origin">{origin.label}</p>{/if}
      {#if camera.photo}
        <section class={{ thumbnail: !camera.boxes.length }} aria-label={t('photo.title')}><Picture onface={() => search()} /></section>
      {:else if !filming}
        <Camera bind:this={desk.camera} hasShutter={false} isDocked bind:failure={camera.failure} taken={(photo) => camera.take(photo)} />
      {/if}
      <TextField field="name" />
      <BirthFields hint={t('person.birth.hint')} next="number" />
      <TextField field="number" />
      <!-- Only a demonstration shows examples, so no real post downloads them. -->
      {#if session.me?.country === 'UTO' && traveller.empty}
        {#await import('../examples/Examples.svelte').catch(() => null) then part}{#if part}<part.default {search} />{/if}{/await}
      {/if}
      <DocumentFields bind:filming />
      {#key traveller.form}<Family /><Papers />{/key}
      <Why />
    {/if}
    <div class="go">
      {#if traveller.state !== 'answered'}<HeldScan />{/if}
      {#if traveller.state === 'waiting'}
        <p class="problem" role="alert"><Icon /> {t('form.waiting')}</p>
        <OtherNodes withRadio />
      {:else if !session.reachable}
        <OtherNodes withRadio />
      {:else if busy && request?.upload}
        {const seconds = $derived(Math.max(0, Math.round((session.now - request.upload.since) / 1000)))}
        <label class="upload">{t('form.upload', { size: Math.ceil(request.upload.bytes / 1000), seconds })}<progress></progress></label>
      {/if}
      {#if desk.obstacle && (desk.obstacle !== 'empty' || traveller.empty)}
        <p class="problem" role="alert"><Icon /> {t(`form.${desk.obstacle}`)}</p>
      {/if}
      {#if traveller.portraitRefused}<Problem of={request?.problem} about={t('papers.photo')} />
      {:else if !camera.boxes.length}<Problem of={request?.problem} />{/if}
      <div class={['row', { answers: answering }]}>
        {#if busy}
          <button type="button" onclick={() => traveller.cancel()}>{t('form.cancel')}</button>
        {:else if answering}
          <button type="button" onclick={() => traveller.cancelAnswer()}>{t('loss.back')}</button>
        {:else if !traveller.empty}
          <button type="button" onclick={() => desk.requestStep('next')}>{t('form.clear')}</button>
        {/if}
        {#if desk.camera?.isRunning()}<Shutter enabled={desk.camera.canShoot()} onclick={desk.camera.shoot} />{/if}
        {#if answering && answer}<CannotAnswer lead={answer.lead} question={answering} />{/if}
        {#if answering !== 'photo' || camera.photo}
          <button class="main" aria-disabled={busy}>{t(busy ? 'form.searching' : 'form.search')}</button>
        {/if}
      </div>
    </div>
  </form>
  {#if traveller.state === 'answered' && answer}
    {#key answer}<Lead {answer} />{/key}
  {/if}
  {#if request?.answerFrame}<FrameQuestion answer={request.answerFrame} />{/if}
  <!-- A search that waited for the link may bring a lead while the question is open. -->
  {#if desk.question}<LossQuestion {...desk.question} loss={desk.unfinished ?? desk.question.loss} />{/if}
</main>
