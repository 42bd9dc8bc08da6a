<script lang="ts">
  import { untrack } from 'svelte'
  import type { Schemas } from '../lib/api'
  import { AttachmentView } from '../stop/attachment.svelte'

  // The face and name of somebody who waits, so that the officer can tell whether this is the traveller before him.
  let { referral }: { referral: Schemas['OpenReferral'] } = $props()
  const view = new AttachmentView()
  const photo = $derived(view.photos.find((photo) => !photo.ofDocument) ?? view.photos[0])

  $effect(() => {
    const { id, entry_id } = referral
    untrack(() => void view.read({ id, entry_id, status: 'possible', awaits: false }))
    return () => view.close()
  })
</script>

<span class="waiting">
  {#if photo}<img src={photo.url} alt="" />{/if}
  <bdi>{view.found?.traveller?.names?.[0]}</bdi>
</span>

<style>
  span { display: flex; align-items: center; justify-content: center; gap: .5rem; font-weight: 700; overflow-wrap: anywhere; }
  img { flex: none; width: 3.4rem; height: 3.8rem; border-radius: .4rem; object-fit: cover; }
</style>
