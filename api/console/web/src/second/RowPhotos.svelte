<script lang="ts">
  import { untrack } from 'svelte'
  import type { Schemas } from '../api'
  import { readFacts } from '../facts'
  import { session } from '../session.svelte'
  import { findPreview } from './previews.svelte'
  import { t } from './words'

  // The traveller beside the entry, fetched once the row is in view.
  let { record }: { record: Schemas['Adjudication'] } = $props()
  const preview = untrack(() => findPreview(record.id))
  const { attachment } = preview
  const traveller = $derived(attachment.photos.find((photo) => !photo.ofDocument) ?? attachment.photos[0])
  const face = $derived(readFacts(record)?.faces?.[0])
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

{#snippet photo(src: string | undefined, caption: string)}
  <span>{#if src}<img {src} alt="" />{:else}<span class="blank">–</span>{/if}{caption}</span>
{/snippet}

<span class="row-photos" aria-hidden="true" {@attach observe}>
  {@render photo(traveller?.url, t(traveller?.ofDocument ? 'zone.number' : 'sides.traveller'))}
  {@render photo(preview.listed, t('sides.entry'))}
</span>

<style>
  .row-photos { display: flex; flex: none; gap: .2rem; font-size: .72rem; color: var(--soft); text-align: center; }
  img, .blank { display: grid; place-items: center; width: var(--photo, 3.5rem); aspect-ratio: 4 / 5; border-radius: .3rem; }
  img { object-fit: cover; }
  .blank { background: var(--back); color: var(--soft); }
</style>
