<!-- The visitor lists himself by his camera or a file. -->
<script lang="ts">
  import { Camera, Upload } from 'lucide'
  import Icon from '../src/ui/Icon.svelte'
  import { visit } from './visit.svelte'
  import { t } from './words'

  /** The longest side of the photo that is sent, in pixels. */
  const longest = 1280
  let stream = $state.raw<MediaStream>()
  let video = $state<HTMLVideoElement>()
  let lacksCamera = $state(false)

  async function makeJpeg(source: Blob | HTMLVideoElement): Promise<Blob> {
    const picture = await createImageBitmap(source)
    const scale = Math.min(1, longest / Math.max(picture.width, picture.height))
    const canvas = new OffscreenCanvas(picture.width * scale, picture.height * scale)
    canvas.getContext('2d')!.drawImage(picture, 0, 0, canvas.width, canvas.height)
    return canvas.convertToBlob({ type: 'image/jpeg', quality: 0.92 })
  }

  async function openCamera(): Promise<void> {
    stream = await navigator.mediaDevices?.getUserMedia({ video: { facingMode: 'user', width: longest } }).catch(() => undefined)
    lacksCamera = !stream
  }

  function pick({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    const file = input.files?.[0]
    if (file) void visit.listVisitor(() => makeJpeg(file))
    input.value = ''
  }

  $effect(() => {
    const tracks = stream?.getTracks()
    return () => tracks?.forEach((track) => track.stop())
  })
</script>

{#if !visit.state?.has_faces}
  <p>{t('self.no_faces')}</p>
{:else if visit.state.keeps_data}
  <p>{t('self.kept')}</p>
{:else}
  <p>{t('self.help')}</p>
  {#if stream}<video bind:this={video} srcobject={stream} autoplay muted playsinline aria-label={t('self.camera')}></video>{/if}
  <div class="row">
    <button type="button" onclick={() => (video ? visit.listVisitor(() => makeJpeg(video!)) : openCamera())}>
      <Icon of={Camera} /> {t(stream ? 'self.shoot' : 'self.camera')}
    </button>
    <label class="button"><input type="file" class="unseen" accept="image/*" onchange={pick} /><Icon of={Upload} /> {t('self.file')}</label>
  </div>
  {#if lacksCamera}<p class="wrong" role="alert">{t('self.no_camera')}</p>{/if}
{/if}

<style>
  video { display: block; max-width: 100%; max-height: 16rem; margin: var(--gap) auto; transform: scaleX(-1); }
</style>
