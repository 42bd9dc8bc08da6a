<!-- The traveller's photos beside the list's. On a wide screen a button opens them over the whole window. -->
<script lang="ts">
  import { Maximize2, X } from 'lucide'
  import Photos from '../lead/Photos.svelte'
  import { Icon, type Schemas } from '../shell/kit'
  import type { AttachedPhoto } from './attachment.svelte'
  import { t } from './words'

  let { faces, photos, receipt }: { faces: Schemas['ListedPhoto'][]; photos: AttachedPhoto[]; receipt?: string } = $props()
  const probe = $derived(photos.find((photo) => !photo.ofDocument))
  let isEnlarged = $state(false)
</script>

{#snippet pair()}<Photos {faces} {receipt} probe={probe?.url} others={photos.filter((photo) => photo !== probe)} />{/snippet}

{@render pair()}
<button type="button" class="quiet enlarge" onclick={() => (isEnlarged = true)}><Icon of={Maximize2} />{t('faces.enlarge')}</button>
{#if isEnlarged}
  <dialog aria-label={t('faces.enlarge')} onclose={() => (isEnlarged = false)} {@attach (dialog) => dialog.showModal()}>
    <form method="dialog">
      <span class="hint">{t('photo.touch')}</span>
      <button><Icon of={X} />{t('close')}</button>
    </form>
    {@render pair()}
  </dialog>
{/if}

<style>
  /* It stands in the corner of the comparison's card. */
  .enlarge { position: absolute; top: 0; right: 0; min-height: 44px; font-size: var(--text-small); }
  dialog { width: min(96vw, 2 * (100vh - 12rem)); max-width: none; padding: var(--pad); border: 0; border-radius: var(--radius); }
  dialog { background: var(--card); color: var(--ink); }
  dialog::backdrop { background: #000c; }
  form { display: flex; align-items: center; justify-content: space-between; margin-bottom: var(--gap); }
  @media (max-width: 43.99rem) {
    .enlarge { display: none; }
  }
</style>
