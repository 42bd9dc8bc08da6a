<script lang="ts">
  import { tick } from 'svelte'
  import { desk } from '../desk/desk.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { advice, Icon, Problem, Refused, session, Unreachable } from '../shell/kit'
  import Doubts from './Doubts.svelte'
  import './page.css'
  import PageCamera from './PageCamera.svelte'
  import { type DocumentReading, readFiles, readPicture, WrongFiles } from './read'
  import { t } from './words'

  // Fills the form from a picture of the data page, or from a chip's files. The face camera is closed while filming is true.
  let { filming = $bindable() }: { filming: boolean } = $props()
  let section: HTMLElement
  let trouble = $state<Parameters<typeof t>[0] | ''>('')
  let refused = $state.raw<Refused | null>(null)
  const reading = $derived(traveller.form.currentReading)
  const busy = $derived(traveller.busy || Boolean(traveller.form.readingComing))

  async function read(coming: Promise<DocumentReading>) {
    trouble = ''
    refused = null
    try {
      const taken = await traveller.takeReading(coming)
      filming = false
      if (taken?.clean) return await desk.search()
    } catch (e) {
      explain(e)
    }
    await tick()
    section?.scrollIntoView({ block: 'center' })
  }

  function explain(e: unknown) {
    if (e instanceof WrongFiles) trouble = 'page.files'
    else if (e instanceof Unreachable) trouble = 'page.unreachable'
    else if (!(e instanceof Refused)) trouble = 'photo.unreadable'
    else if (e.problem.code === 'unauthenticated') session.ended()
    else if (e.problem.code === 'chip_malformed') trouble = 'page.chip.damaged'
    else refused = e
  }

  function pickFiles(e: Event & { currentTarget: HTMLInputElement }) {
    const files = [...(e.currentTarget.files ?? [])]
    e.currentTarget.value = ''
    if (files.length) void read(readFiles(files))
  }

  function reportCamera(why: 'denied' | 'absent') {
    filming = false
    trouble = `photo.${why}`
  }

  // What went wrong with one traveller's document is not shown to the next.
  $effect(() => {
    void [traveller.form, traveller.answer]
    trouble = ''
    refused = null
  })
</script>

<div class="page-reader" bind:this={section}>
  {#if filming}
    <PageCamera ontake={(video) => busy || read(readPicture(video))} onclose={() => (filming = false)} onfail={reportCamera} />
  {:else}
    <div class="start">
      <button type="button" disabled={busy} onclick={() => (filming = true)}>{t('page.camera')}</button>
      <label class="button"><input type="file" class="unseen" multiple disabled={busy} onchange={pickFiles} />{t('page.file')}</label>
    </div>
  {/if}
  {#if traveller.form.readingComing}<p role="status">{t('scan.reading')}</p>{/if}
  {#if trouble}<p class="problem" role="alert"><Icon /> {t(trouble)}</p>{/if}
  <Problem of={refused} />
  {#if reading}
    {#if reading.doubts.length}<Doubts {reading} />{/if}
    {#if reading.chip}<p class="problem"><Icon /> {advice(reading.chip.notice)}</p>{/if}
    {#if !traveller.camera.portrait}
      <p class="hint">{t('page.portrait.none')}</p>
    {:else if traveller.camera.portrait === reading.portrait}
      <div class="portrait">
        <img src={traveller.camera.portrait.url} alt={t('page.portrait')} />
        <span class="hint" aria-hidden="true">{t('page.portrait')}</span>
      </div>
    {/if}
  {/if}
</div>
