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
  import { desk, usualReason } from './desk.svelte'
  import DocumentFields from './DocumentFields.svelte'
  import Example from './Example.svelte'
  import Family from './Family.svelte'
  import HeldScan from './HeldScan.svelte'
  import LossQuestion from './LossQuestion.svelte'
  import Papers from './Papers.svelte'
  import TextField from './TextField.svelte'
  import { traveller } from './traveller.svelte'
  import Why from './Why.svelte'

  const busy = $derived(traveller.busy)
  /** The camera shows a document. A tablet cannot run it for the face at the same time. */
  let filming = $state(false)

  function search(e?: SubmitEvent) {
    e?.preventDefault()
    void desk.search({ takesFace: true })
  }
  function noteInput(e: Event) {
    const { id } = e.target as HTMLElement
    if (!traveller.answering && (id === 'name' || id === 'number' || id === 'zone')) traveller.dropAnswers(id)
    desk.obstacle = ''
    traveller.changed()
  }

  // A document may have been scanned while the screen was locked, or another one was open.
  onMount(() => {
    desk.open = true
    if (desk.held) void desk.receiveScan(desk.held)
    return () => (desk.open = false)
  })

  // What is typed outside of a field goes to the document's lines.
  function typed(e: KeyboardEvent) {
    const at = e.target as HTMLElement
    if (e.ctrlKey || e.altKey || e.metaKey || !/^[A-Za-z0-9<]$/.test(e.key) || at.closest('input, textarea, select') || traveller.state !== 'form') return
    const zone = document.getElementById('zone') as HTMLTextAreaElement | null
    zone?.focus({ preventScroll: true })
    zone?.setSelectionRange(zone.value.length, zone.value.length)
  }
</script>

<svelte:window onkeydown={typed} />

<main id="content" class={['desk', { answered: traveller.state === 'answered', reading: desk.reading }]}>
  {#if desk.reading}<p class="scanning" role="status">{t('scan.reading')}</p>{/if}
  <form class="probe" onsubmit={search} oninput={noteInput} autocomplete="off" aria-labelledby="form-title">
    {#if traveller.answering && traveller.lead}
      <Searched lead={traveller.lead} editable={false} />
      <Answer question={traveller.answering} />
    {:else}
      <h1 id="form-title" tabindex="-1">{t('nav.search')}</h1>
      {#if traveller.photo}
        <section class={{ thumbnail: !traveller.boxes.length }} aria-label={t('photo.title')}><Picture onface={() => search()} /></section>
      {:else if !filming}
        <Camera bind:this={desk.camera} hasShutter={false} isDocked taken={(photo) => traveller.take(photo)} />
      {/if}
      <TextField field="name" />
      <BirthFields hint={t('person.birth.hint')} next="number" />
      <TextField field="number" />
      {#if session.me?.country === 'UTO' && traveller.empty}<Example {search} />{/if}
      <DocumentFields bind:filming />
      <Family />
      <Papers />
      <Why usual={usualReason()} />
    {/if}
    <div class="go">
      {#if traveller.state !== 'answered'}<HeldScan />{/if}
      {#if traveller.state === 'waiting'}
        <p class="problem" role="alert"><Icon /> {t('form.waiting')}</p>
        <OtherNodes withRadio />
      {:else if !session.reachable}
        <OtherNodes withRadio />
      {:else if busy && traveller.upload}
        {const seconds = $derived(Math.max(0, Math.round((session.now - traveller.upload.since) / 1000)))}
        <label class="upload">{t('form.upload', { size: Math.ceil(traveller.upload.bytes / 1000), seconds })}<progress></progress></label>
      {/if}
      {#if desk.obstacle && (desk.obstacle !== 'empty' || traveller.empty)}
        <p class="problem" role="alert"><Icon /> {t(`form.${desk.obstacle}`)}</p>
      {/if}
      {#if traveller.portraitRefused}<Problem of={traveller.problem} about={t('papers.photo')} />
      {:else if !traveller.boxes.length}<Problem of={traveller.problem} />{/if}
      <div class={['row', { answers: traveller.answering }]}>
        {#if busy}
          <button type="button" onclick={() => traveller.cancel()}>{t('form.cancel')}</button>
        {:else if traveller.answering}
          <button type="button" onclick={() => traveller.cancelAnswer()}>{t('loss.back')}</button>
        {:else if !traveller.empty}
          <button type="button" onclick={() => desk.requestStep('next')}>{t('form.clear')}</button>
        {/if}
        {#if desk.camera?.isRunning()}<Shutter enabled={desk.camera.canShoot()} onclick={desk.camera.shoot} />{/if}
        {#if traveller.answering && traveller.lead}<CannotAnswer lead={traveller.lead} question={traveller.answering} />{/if}
        {#if traveller.answering !== 'photo' || traveller.photo}
          <button class="main" aria-disabled={busy}>{t(busy ? 'form.searching' : 'form.search')}</button>
        {/if}
      </div>
    </div>
  </form>
  {#if traveller.state === 'answered' && traveller.lead}
    <Lead lead={traveller.lead} />
  {/if}
  {#if traveller.answerFrame}<FrameQuestion answer={traveller.answerFrame} />{/if}
  <!-- A search that waited for the link may bring a lead while the question is open. -->
  {#if desk.question}<LossQuestion step={desk.question.step} loss={desk.unfinished ?? desk.question.loss} />{/if}
</main>
