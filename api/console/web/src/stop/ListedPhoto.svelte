<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { findPreview } from './previews.svelte'

  // The entry's photo, fetched once the row is in view.
  let { record }: { record: Schemas['Adjudication'] } = $props()
  const preview = untrack(() => findPreview(record.id))
  const face = $derived(record.view?.photos?.[0]?.face_id)
  let inView = $state(false)

  function observe(element: HTMLElement) {
    const observer = new IntersectionObserver((seen) => (inView = seen.at(-1)!.isIntersecting))
    observer.observe(element)
    return () => observer.disconnect()
  }

  $effect(() => {
    void face
    if (inView && session.reachable) untrack(() => preview.load(record))
  })
</script>

{#if face}<span {@attach observe}>{#if preview.listed}<img src={preview.listed} alt="" />{/if}</span>{/if}

<style>
  span, img { display: block; flex: none; width: 1.8rem; height: 2.1rem; border-radius: .3rem; object-fit: cover; }
</style>
