<script lang="ts">
  import { ChevronRight, Minus, Plus } from 'lucide'
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { colon, t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'

  // The traveller beside the list's photos. Both are enlarged and moved together, so
  // that the same detail can be compared.
  // An officer shows the receipt of their lead.
  type Props = { faces: Schemas['ListedPhoto'][]; probe?: string; receipt?: string; others?: { url: string; ofDocument?: boolean }[] }
  let { faces, probe, receipt, others = [] }: Props = $props()
  const [most, step] = [6, 1.6]
  let shown = $state(0)
  let absent = $state<string[]>([])
  const { entry_id: entry, face_id: face } = $derived(faces[shown] ?? faces[0]!)
  // What did not come over a lost link is asked for when it is back.
  $effect(() => {
    if (session.reachable) absent = []
  })

  /** For each photo, the transform that gives its head the common size. A photo without one is shown whole. */
  const fits = $state<Record<string, string>>({})
  let showsWhole = $state(false)
  let hasTools = $state(false)

  async function fit(src: string, loaded: Event) {
    if (src in fits || !session.may('match.run')) return
    const photo = loaded.target as HTMLImageElement
    fits[src] = await import('../camera/heads').then(({ fitHead }) => fitHead(photo)).catch(() => '')
  }

  /** How much is enlarged, and the middle of what is seen: 0, 0 is the photo's, 0.5 its edge. */
  let scale = $state(1)
  let x = $state(0)
  let y = $state(0)
  const fingers = new Map<number, PointerEvent>()
  let dragged = false

  const within = (v: number) => Math.max(-0.5, Math.min(0.5, v))
  function zoom(by: number) {
    scale = Math.max(1, Math.min(most, scale * by))
    if (scale === 1) x = y = 0
  }
  function move(dx: number, dy: number) {
    x = within(x + dx / scale)
    y = within(y + dy / scale)
  }
  const spread = () => {
    const [a, b] = [...fingers.values()]
    return a && b ? Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) : 0
  }

  function down(e: PointerEvent & { currentTarget: HTMLElement }) {
    if (!fingers.size) dragged = false
    fingers.set(e.pointerId, e)
  }
  function drag(e: PointerEvent & { currentTarget: HTMLElement }) {
    const last = fingers.get(e.pointerId)
    if (!last || (scale === 1 && fingers.size === 1)) return
    const before = spread()
    fingers.set(e.pointerId, e)
    const { width, height } = e.currentTarget.getBoundingClientRect()
    hasTools = true
    if (before) zoom(spread() / before)
    else move((last.clientX - e.clientX) / width, (last.clientY - e.clientY) / height)
    if (Math.hypot(last.clientX - e.clientX, last.clientY - e.clientY) > 2) dragged = true
  }
  const up = (e: PointerEvent) => fingers.delete(e.pointerId)

  /** A detail that is touched comes to the middle, on both photos. */
  function touch(e: MouseEvent & { currentTarget: HTMLElement }) {
    hasTools = true
    if (dragged && e.detail) return
    const { left, top, width, height } = e.currentTarget.getBoundingClientRect()
    // A key has touched no detail.
    if (e.detail) move((e.clientX - left) / width - 0.5, (e.clientY - top) / height - 0.5)
    if (scale === 1) scale = step * step
  }
  function showOtherCut() {
    showsWhole = !showsWhole
    zoom(0)
  }
  function keys(e: KeyboardEvent) {
    const way = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[e.key]
    if (!way || scale === 1) return
    e.preventDefault()
    move(way[0]! / 10, way[1]! / 10)
  }
</script>

{#snippet frame(src: string, words: string, failed?: () => void)}
  <button type="button" class={['frame', { enlarged: scale > 1 }]} aria-label="{words}{colon()}{t('photo.touch')}" onclick={touch}
    onpointerdown={down} onpointermove={drag} onpointerup={up} onpointercancel={up} onpointerleave={up}>
    <span class="zoom" style:transform="scale({scale}) translate({-100 * x}%, {-100 * y}%)">
      {#key src}
        <img {src} alt="" draggable="false" onerror={failed} onload={(e) => fit(src, e)} style:transform={showsWhole ? '' : fits[src]} />
      {/key}
    </span>
  </button>
{/snippet}

{#snippet shownPhoto(src: string, words: string)}
  <figure>{@render frame(src, words)}<figcaption>{words}</figcaption></figure>
{/snippet}

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="compare" onkeydown={keys}>
  <div class="pair">
    {#if probe}{@render shownPhoto(probe, t('photo.title'))}{/if}
    {#each others as { url, ofDocument } (url)}{@render shownPhoto(url, t(ofDocument ? 'papers.photo' : 'photo.title'))}{/each}
    <figure>
      {#if absent.includes(face)}
        <div class="absent">
          <p>{t('lead.reference.absent')}</p>
          <button type="button" class="quiet" onclick={() => (absent = absent.filter((f) => f !== face))}>{t('problem.again')}</button>
        </div>
      {:else}
        {const src = $derived(`/v1/entries/${entry}/faces/${face}/photo?consistency=local${receipt ? `&receipt=${receipt}` : ''}`)}
        {@render frame(src, t('lead.reference'), () => absent.push(face))}
      {/if}
      {#if faces.length > 1}
        <button type="button" class="quiet next" aria-label={t('photo.other', { n: shown + 1, of: faces.length })}
          onclick={() => (shown = (shown + 1) % faces.length)}><Icon of={ChevronRight} /></button>
      {/if}
      <figcaption>{t('lead.reference')}{faces.length > 1 ? ` · ${shown + 1}/${faces.length}` : ''}</figcaption>
    </figure>
  </div>
  <!-- A touch on a photo enlarges it and brings the tools. Until then, what differs has their room. -->
  {#if hasTools}
    <div class="tools">
      <button type="button" aria-label={t('photo.smaller')} onclick={() => zoom(1 / step)}><Icon of={Minus} /></button>
      <button type="button" aria-label={t('photo.larger')} onclick={() => zoom(step)}><Icon of={Plus} /></button>
      <button type="button" onclick={showOtherCut}>{t(showsWhole ? 'photo.heads' : 'photo.whole')}</button>
    </div>
  {/if}
</div>
