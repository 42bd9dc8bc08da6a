<!-- Where and who one is, the state of the link, the search box and the menu. -->
<script lang="ts">
  import { Check, Menu as Bars } from 'lucide'
  import { session } from '../account/session.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import Tag from '../ui/Tag.svelte'
  import { isLinkWell } from './link'
  import LinkState from './LinkState.svelte'
  import Menu from './Menu.svelte'
  import Navigation from './Navigation.svelte'
  import { troubles } from './troubles.svelte'

  let { hasTabs }: { hasTabs: boolean } = $props()
  let isOpen = $state(false)
  let opener: HTMLElement
  let height = $state(0)
  const me = $derived(session.me!)
  const isSpecimen = $derived(me.country === 'UTO' || traveller.answer?.lead.candidates.some((c) => c.specimen))
  $effect(() => document.documentElement.style.setProperty('--header-height', `${height}px`))

  function closeByKey(e: KeyboardEvent) {
    if (e.key !== 'Escape' || !isOpen || document.querySelector('dialog[open]')) return
    isOpen = false
    opener.focus()
  }
  function closeByTouch(e: PointerEvent) {
    if (!(e.target as Element).closest('header')) isOpen = false
  }
</script>

<svelte:window onkeydown={closeByKey} onpointerdown={closeByTouch} />

<header class="bar" bind:offsetHeight={height}>
  <div class="top">
    <strong>{me.post || t('status.nopost')}</strong>
    {#if hasTabs}<Navigation />{/if}
    {#if me.role !== 'officer'}
      {#await import('./Office.svelte').catch(() => null) then part}{#if part}<part.default />{/if}{/await}
    {/if}
    <span class="name">{me.name}</span>
    {#if isSpecimen}<Tag tone="warn">{t('card.specimen')}</Tag>{/if}
    {#if isLinkWell() && !session.me?.stamp.incomplete && !troubles.nodes && !troubles.partners}
      <Tag tone="good" icon={Check}>{t('status.fresh')}</Tag>
    {/if}
    <button class="quiet" bind:this={opener} aria-label={t('menu.open')} aria-expanded={isOpen} aria-controls="menu"
      onclick={() => (isOpen = !isOpen)}><Icon of={Bars} /></button>
  </div>
  {#if isOpen}<Menu close={() => (isOpen = false)} />{/if}
  <LinkState />
</header>
