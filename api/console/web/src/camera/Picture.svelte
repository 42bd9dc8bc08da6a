<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import type { Schemas } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'

  let { onface }: { onface: () => void } = $props()
  const photo = $derived(traveller.camera.photo!)
  const part = (n: number, of: number) => `${(100 * n) / of}%`
  $effect(() => {
    if (traveller.camera.boxes.length) scrollTo({ top: 0 })
  })

  function choose(box: Schemas['Box']) {
    traveller.camera.choose(box)
    onface()
  }
</script>

<div class="picture">
  <img src={photo.url} alt={t('photo.taken')} width={photo.width} height={photo.height} />
  {#each traveller.camera.boxes as box, i (i)}
    <button type="button" class="face" aria-pressed={traveller.camera.face === box}
      aria-label={t(traveller.camera.face === box ? 'photo.chosen' : 'photo.face', { n: i + 1 })}
      style:left={part(box.left, photo.width)} style:top={part(box.top, photo.height)}
      style:width={part(box.right - box.left, photo.width)} style:height={part(box.bottom - box.top, photo.height)}
      onclick={() => choose(box)}><span aria-hidden="true">{i + 1}</span></button>
  {/each}
</div>
{#if traveller.camera.boxes.length > 1}<p class="problem" role="alert"><Icon /> {t('photo.several')}</p>{/if}
<button type="button" class="quiet" onclick={() => traveller.camera.show(null)}>{t('photo.again')}</button>
