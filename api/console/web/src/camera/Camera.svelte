<script lang="ts" module>
  // Whoever has used the camera for one traveller most likely does for the next, also after a reload.
  const isWanted = () => 'camera' in localStorage
  let facing = $state(localStorage.getItem('camera') ?? 'environment')
</script>

<script lang="ts">
  import { Camera, Check, type IconNode, RefreshCw, X } from 'lucide'
  import { onMount } from 'svelte'
  import { advice, t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { takeBestFrame, wait, watchFrames } from './frames'
  import { type Guidance, guide } from './guidance'
  import { explainUnreadable, type Photo, photoTypes, shrink } from './photo'
  import Shutter from './Shutter.svelte'

  // taken gets a photo that is still being made, which takes a cheap tablet a moment.
  // With opens the camera starts by itself, for this traveller alone.
  // Without hasShutter the screen shows the shutter elsewhere.
  // With isDocked the view is small, and stays in sight above the fields.
  // failure says why the last file is no photo. Whoever binds it can forget it with the traveller.
  type Props = {
    taken: (photo: Promise<Photo>) => Promise<void>
    opens?: boolean
    hasShutter?: boolean
    isDocked?: boolean
    failure?: unknown
  }
  let { taken, opens = false, hasShutter = true, isDocked = false, failure = $bindable() }: Props = $props()
  let video = $state<HTMLVideoElement>()
  let stream = $state.raw<MediaStream | null>(null)
  let trouble = $state<'' | 'denied' | 'absent'>('')
  let ready = $state(false)
  let shot = $state(false)
  let isCapturing = $state(false)
  let guidance = $state.raw<Guidance>()
  let isFrozen = $state(false)
  let height = $state(0)
  let gone = false
  let tries = 0
  /** Settles when a camera that was just started has adjusted to the light. */
  let warm: Promise<unknown> | undefined
  /** How long that takes, and how long a search waits for a camera to start, in milliseconds. */
  const [warmUp, startTimeout] = [600, 5000]

  /** Reports whether the camera runs, or is about to. */
  export const isOpen = () => Boolean(stream) || isFrozen || (isWanted() && !trouble)
  export const isRunning = () => Boolean(stream)
  export const canShoot = () => ready && !shot && !isFrozen
  export const shoot = () => void use(takeFrame(video!))

  /** Takes the face in view. Rejects if the camera does not start, or its picture is frozen. */
  export async function captureFace(): Promise<Photo> {
    await Promise.race([warm, wait(startTimeout)])
    if (!video) throw new Error('no camera')
    return takeFrame(video)
  }

  async function takeFrame(film: HTMLVideoElement): Promise<Photo> {
    const cue = guidance?.cue
    isCapturing = true
    try {
      return { ...(await takeBestFrame(film)), cue }
    } catch (e) {
      if (film === video && film.offsetParent) noteFrozen(true)
      throw e
    } finally {
      isCapturing = false
    }
  }
  function noteFrozen(is: boolean) {
    isFrozen = is
    if (is) open()
  }

  function open() {
    warm = start().then(() => wait(warmUp))
  }
  async function start() {
    stop()
    trouble = ''
    failure = null
    const mine = ++tries // a camera takes a moment: it may be asked for once more, or turned, before it is here
    try {
      const got = await navigator.mediaDevices.getUserMedia({ video: { facingMode: { ideal: facing }, width: { ideal: 1280 }, height: { ideal: 960 } } })
      if (gone || mine !== tries) return got.getTracks().forEach((track) => track.stop())
      stream = got
      if (!opens) localStorage.setItem('camera', facing)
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
    localStorage.removeItem('camera')
    isFrozen = false
    tries++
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
      if (!isFrozen) failure = e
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
    if (stream) return watchFrames(video, noteFrozen)
  })
  $effect(() => {
    const { style } = document.documentElement
    if (video && isDocked) style.setProperty('--finder-height', `${height}px`)
    return () => style.removeProperty('--finder-height')
  })
  // The node has better things to do once the photo is taken.
  $effect(() => {
    if (!video || !ready || shot || isCapturing || isFrozen) return
    const end = guide(video, (what) => (guidance = what))
    return () => {
      end()
      guidance = undefined
    }
  })
  onMount(() => {
    if (isWanted() || opens) open()
    return () => {
      gone = true
      stop()
    }
  })
</script>

{#snippet tool(label: string, icon: IconNode, onclick: () => void)}
  <button type="button" class="quiet" aria-label={label} title={label} {onclick}>
    {#if isDocked}<Icon of={icon} />{:else}{label}{/if}
  </button>
{/snippet}

{#if stream || (isFrozen && !trouble)}
  <div class={['viewfinder', { docked: isDocked }]} bind:offsetHeight={height}>
    <div class="finder">
      <!-- svelte-ignore a11y_media_has_caption -->
      <video bind:this={video} class={{ mirror: facing === 'user' }} autoplay playsinline muted onloadeddata={() => (ready = true)}></video>
      <svg class={['oval', { good: guidance === null }]} viewBox="0 0 100 100" aria-hidden="true">
        <ellipse cx="50" cy="48" rx="24" ry="33" />
      </svg>
      <p role="status">
        {#if isFrozen}<Icon /> {t('photo.frozen')}
        {:else if guidance}<Icon /> {advice(guidance)}
        {:else if guidance === null}<Icon of={Check} /> {t('photo.aimed')}
        {:else}{t('photo.guide')}{/if}
      </p>
    </div>
    <div class="row shoot">
      {@render tool(t('close'), X, close)}
      {#if hasShutter}<Shutter enabled={canShoot()} onclick={shoot} />{/if}
      {@render tool(t('photo.turn'), RefreshCw, turn)}
    </div>
  </div>
{:else}
  <div class="start">
    <button type="button" onclick={open}>
      <Icon of={Camera} />{t('ask.photo.go')}
    </button>
    <label class="button">
      <input type="file" class="unseen" accept={photoTypes} onchange={pick} />{t('photo.upload')}
    </label>
  </div>
  {#if trouble || failure}
    <p class="problem" role="alert">
      <Icon /> {trouble && !failure ? t(`photo.${trouble}`) : explainUnreadable(failure)}
    </p>
  {/if}
{/if}
