<script lang="ts">
  import { watchFrames } from '../camera/frames'
  import { t } from './words'

  // Shows the rear camera at a resolution that is enough for the document's lines.
  let { ontake, onclose, onfail }: {
    ontake: (video: HTMLVideoElement) => void
    onclose: () => void
    onfail: (why: 'denied' | 'absent') => void
  } = $props()
  let video: HTMLVideoElement
  let ready = $state(false)
  let isFrozen = $state(false)
  let restarts = $state(0)

  function noteFrozen(is: boolean) {
    isFrozen = is
    if (is) restarts++
  }

  $effect(() => {
    void restarts
    let unwatch = () => {}
    let closed = false
    const opening = navigator.mediaDevices.getUserMedia({
      video: { facingMode: { ideal: 'environment' }, width: { ideal: 1920 }, height: { ideal: 1440 } },
    })
    opening.then(
      (stream) => {
        if (closed) return
        video.srcObject = stream
        video.play().catch(() => {})
        video.scrollIntoView({ block: 'center' })
        unwatch = watchFrames(video, noteFrozen)
      },
      (e: unknown) => closed || onfail(e instanceof DOMException && e.name === 'NotAllowedError' ? 'denied' : 'absent'),
    )
    return () => {
      closed = true
      unwatch()
      opening.then((stream) => stream.getTracks().forEach((track) => track.stop()), () => {})
    }
  })
</script>

<div class="finder">
  <video bind:this={video} autoplay playsinline muted onloadeddata={() => (ready = true)}></video>
  <p role="status">{t(isFrozen ? 'photo.frozen' : 'page.guide')}</p>
</div>
<div class="row shoot">
  <button type="button" class="quiet" onclick={onclose}>{t('close')}</button>
  <button type="button" class="shutter" disabled={!ready || isFrozen} aria-label={t('page.take')} onclick={() => ontake(video)}></button>
  <span></span>
</div>
