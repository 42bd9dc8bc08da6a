<!-- The frame of a stop's page, for both lines: whom it is about, his dangers, the menu and the step that is reached. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import DangerTags from '../lead/DangerTags.svelte'
  import { findStopId, type Standing } from '../referral/standing'
  import { type Schemas, Tag } from '../shell/kit'
  import ActionMenu from '../ui/ActionMenu.svelte'
  import type { MenuItem } from '../ui/menu'
  import Steps from '../ui/Steps.svelte'
  import Back from './Back.svelte'
  import Portrait from './Portrait.svelte'
  import { findPresented } from './presented.svelte'
  import { findProgress } from './steps'
  import { isSpecimen, listDangers } from './warnings'
  import { t } from './words'

  type Props = {
    record: Standing
    screen: 'second' | 'shift'
    /** Where he is, and since when. */
    stay: string
    items: MenuItem[]
    /** The page shows his photo further down. */
    hasPhoto: boolean
    /** The page does not read his attachment itself. */
    fetches?: boolean
    ofPapers?: Schemas['StopWarning'][]
    children: Snippet
  }
  let { record, screen, stay, items, hasPhoto, fetches = false, ofPapers, children }: Props = $props()
  const known = $derived(findPresented(findStopId(record)))
  const isAtPost = $derived(record.stop?.at_post)
  const { steps, reached } = $derived(findProgress(record))

  $effect(() => (isAtPost ? known.hold() : undefined))
</script>

<article class="record" aria-labelledby="record-title">
  <header>
    <Back {screen} />
    {#if fetches || (known.photo && !hasPhoto)}<Portrait {record} {fetches} />{/if}
    <div class="who">
      <svelte:element this={screen === 'second' ? 'h2' : 'p'} id="record-title" tabindex="-1">
        <bdi>{known.name || t('nav.search')}</bdi>
      </svelte:element>
      <p class="hint">{#if record.stop}<b class="ticket">№ {record.stop.ticket}</b> ·{/if} {stay}</p>
      <div class="tags">
        <DangerTags dangers={listDangers(record, ofPapers)} />
        {#if isSpecimen(record)}<Tag tone="plain">{t('card.specimen')}</Tag>{/if}
      </div>
    </div>
    {#if items.length}<ActionMenu {items} label={t('acts')} />{/if}
  </header>
  <Steps steps={steps.map((step) => t(`step.${step}`))} {reached} label={t('steps')} done={t('done')} />
  {@render children()}
</article>

<style>
  article { display: grid; grid-template-columns: minmax(0, 1fr); gap: .6rem; overflow-anchor: none; }
  article > :global(:is(.note, .problem, .verdict)) { margin: 0; }
  header { display: flex; align-items: start; gap: var(--gap); }
  .who { flex: 1; display: flex; flex-wrap: wrap; align-items: baseline; align-content: center; gap: .1rem .6rem; }
  .who { min-width: 0; min-height: 44px; line-height: 1.2; overflow-wrap: anywhere; }
  .who > * { margin: 0; }
  #record-title { font-size: var(--text-title); font-weight: 700; letter-spacing: -.02em; }
  .ticket { color: var(--ink); white-space: nowrap; }
  .tags :global(.tags) { display: contents; }
  @media (max-width: 40rem) {
    article { gap: .4rem; font-size: .92rem; line-height: 1.3; }
    header > :global(.anchor) { margin-inline: calc(-1 * var(--gap)); }
    #record-title { font-size: 1.1rem; }
    .hint, .tags :global(.mark) { font-size: .78rem; }
    article :global(.outcome) { --pad: .6rem; font-size: var(--text-small); }
    article :global(.outcome :is(h1, h3)) { font-size: 1.05rem; }
  }
  /* The first window of a phone belongs to the traveller. The arrow beside his name leads back. */
  @media (max-width: 36.99rem) {
    :global(.fills-phone #app > nav) { display: none; }
  }
</style>
