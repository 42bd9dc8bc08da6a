<script lang="ts" module>
  // Whoever has used the camera for one traveller most likely does for the next.
  let wanted = false
  let facing = $state<'environment' | 'user'>('environment')
</script>

<script lang="ts">
  import { onMount } from 'svelte'
  import { takeBestFrame, wait } from '../frames'
  import { type Guidance, guide } from '../guidance'
  import { explainUnreadable, type Photo, photoTypes, shrink } from '../photo'
  import { advice, t } from '../words.svelte'
  import Shutter from './Shutter.svelte'

  // taken gets a photo that is still being made, which takes a cheap tablet a moment.
  // With opens the camera starts by itself, for this traveller alone.
  // Without hasShutter the screen shows the shutter elsewhere.
  type Props = { taken: (photo: Promise<Photo>) => Promise<void>; opens?: boolean; hasShutter?: boolean }
  let { taken, opens = false, hasShutter = true }: Props = $props()
  let video = $state<HTMLVideoElement>()
  let stream = $state.raw<MediaStream | null>(null)
  let trouble = $state<'' | 'denied' | 'absent' | 'unreadable'>('')
  let failure = $state.raw<unknown>()
  let ready = $state(false)
  let shot = $state(false)
  let guidance = $state.raw<Guidance>()
  let gone = false
  let tries = 0
  /** Settles when a camera that was just started has adjusted to the light. */
  let warm: Promise<unknown> | undefined
  /** How long that takes, and how long a search waits for a camera to start, in milliseconds. */
  const [warmUp, startTimeout] = [600, 5000]

  /** Reports whether the camera runs, or is about to. */
  export const isOpen = () => Boolean(stream) || (wanted && !trouble)
  export const isRunning = () => Boolean(stream)
  export const canShoot = () => ready && !shot
  export const shoot = () => void use(takeBestFrame(video!))

  /** Takes the face in view. Rejects if the camera does not start, or its picture is frozen. */
  export async function captureFace(): Promise<Photo> {
    await Promise.race([warm, wait(startTimeout)])
    if (!video) throw new Error('no camera')
    return takeBestFrame(video)
  }

  function open() {
    warm = start().then(() => wait(warmUp))
  }
  async function start() {
    stop()
    trouble = ''
    const mine = ++tries // a camera takes a moment: it may be asked for once more, or turned, before it is here
    try {
      const got = await navigator.mediaDevices.getUserMedia({ video: { facingMode: { ideal: facing }, width: { ideal: 1280 }, height: { ideal: 960 } } })
      if (gone || mine !== tries) return got.getTracks().forEach((track) => track.stop())
      stream = got
      if (!opens) wanted = true
    } catch (e) {
      if (mine === tries) trouble = e instanceof DOMException && e.name === 'NotAllowedError' ? 'denied' : 'absent'
    }
  }
  function stop() {
    stream?.getTracks().forEach((track) => track.stop())
    stream = null
    ready = false
  }
  function close() {
    wanted = false
    stop()
  }
  function turn() {
    facing = facing === 'user' ? 'environment' : 'user'
    open()
  }
  async function use(photo: Promise<Photo>) {
    shot = true
    try {
      await taken(photo)
    } catch (e) {
      failure = e
      trouble = 'unreadable'
    }
    shot = false
  }
  function pick(e: Event & { currentTarget: HTMLInputElement }) {
    const file = e.currentTarget.files?.[0]
    e.currentTarget.value = ''
    if (file) void use(shrink(file))
  }
  $effect(() => {
    if (!video) return
    video.srcObject = stream
    // A browser may pause a film that merely autoplays once it is scrolled out of sight.
    video.play().catch(() => {})
  })
  // The node has better things to do once the photo is taken.
  $effect(() => {
    if (!video || !ready || shot) return
    const end = guide(video, (what) => (guidance = what))
    return () => {
      end()
      guidance = undefined
    }
  })
  onMount(() => {
    if (wanted || opens) open()
    return () => {
      gone = true
      stop()
    }
  })
</script>

{#if stream}
  <div class="finder">
    <!-- svelte-ignore a11y_media_has_caption -->
    <video bind:this={video} class:mirror={facing === 'user'} autoplay playsinline muted onloadeddata={() => (ready = true)}></video>
    <svg class="oval" class:good={guidance === null} viewBox="0 0 100 100" preserveAspectRatio="xMidYMid meet" aria-hidden="true"><ellipse cx="50" cy="48" rx="24" ry="33" /></svg>
    <p role="status">
      {#if guidance}<span aria-hidden="true">▲</span> {advice(guidance)}
      {:else if guidance === null}<span aria-hidden="true">✓</span> {t('photo.aimed')}
      {:else}{t('photo.guide')}{/if}
    </p>
  </div>
  <div class="row shoot">
    <button type="button" class="quiet" onclick={close}>{t('photo.close')}</button>
    {#if hasShutter}<Shutter enabled={canShoot()} onclick={shoot} />{/if}
    <button type="button" class="quiet" onclick={turn}>{t('photo.turn')}</button>
  </div>
{:else}
  <div class="start">
    <button type="button" class="camera" onclick={open}>
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M3 8h4l2-3h6l2 3h4v11H3z" /><circle cx="12" cy="13" r="3.500" /></svg>{t('photo.open')}
    </button>
    <label class="button">
      <input type="file" class="unseen" accept={photoTypes} onchange={pick} />{t('photo.upload')}
    </label>
  </div>
  {#if trouble}
    <p class="problem" role="alert">
      <span aria-hidden="true">▲</span> {trouble === 'unreadable' ? explainUnreadable(failure) : t(`photo.${trouble}`)}
    </p>
  {/if}
{/if}
