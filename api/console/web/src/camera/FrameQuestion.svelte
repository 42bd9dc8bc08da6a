<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import { t } from '../lib/words.svelte'
  import { guardUnread } from '../ui/unread.svelte'

  // Shows the frame that would rule somebody out. Escape counts as no.
  let { answer }: { answer: (isTraveller: boolean) => void } = $props()
  const unread = guardUnread(() => answer)
</script>

<dialog class="question" aria-labelledby="frame-title" oncancel={() => answer(false)} {@attach (element) => element.showModal()}>
  <h2 id="frame-title">{t('photo.whose')}</h2>
  <div class="picture"><img src={traveller.camera.photo?.url} alt={t('photo.title')} /></div>
  <div class="row" role="presentation" onclickcapture={unread.stopTap}>
    <button type="button" aria-disabled={unread.isActive} onclick={() => answer(false)}>{t('no')}</button>
    <button type="button" aria-disabled={unread.isActive} onclick={() => answer(true)}>{t('yes')}</button>
  </div>
</dialog>
