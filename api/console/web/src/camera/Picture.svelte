<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import type { Schemas } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'

  let { onface }: { onface: () => void } = $props()
  const photo = $derived(traveller.photo!)
  const part = (n: number, of: number) => `${(100 * n) / of}%`
  $effect(() => {
    if (traveller.boxes.length) scrollTo({ top: 0 })
  })

  function choose(box: Schemas['Box']) {
    traveller.choose(box)
    onface()
  }
</script>

<div class="picture">
  <img src={photo.url} alt={t('photo.taken')} width={photo.width} height={photo.height} />
  {#each traveller.boxes as box, i (i)}
    <button type="button" class="face" aria-pressed={traveller.face === box}
      aria-label={t(traveller.face === box ? 'photo.chosen' : 'photo.face', { n: i + 1 })}
      style:left={part(box.left, photo.width)} style:top={part(box.top, photo.height)}
      style:width={part(box.right - box.left, photo.width)} style:height={part(box.bottom - box.top, photo.height)}
      onclick={() => choose(box)}><span aria-hidden="true">{i + 1}</span></button>
  {/each}
</div>
{#if traveller.boxes.length > 1}<p class="problem" role="alert"><Icon /> {t('photo.several')}</p>{/if}
<button type="button" class="quiet" onclick={() => traveller.show(null)}>{t('photo.again')}</button>
