<!-- The rare and the destructive acts of a page, behind one button. Each says what it costs. -->
<script lang="ts">
  import { Ellipsis } from 'lucide'
  import { findPlace } from './arrows'
  import Icon from './Icon.svelte'
  import type { MenuItem } from './menu'

  let { items, label }: { items: MenuItem[]; label: string } = $props()
  let isOpen = $state(false)
  let frame: HTMLElement
  let opener: HTMLElement

  function close() {
    opener.focus()
    isOpen = false
  }
  function choose(item: MenuItem) {
    close()
    item.run()
  }
  function move(e: KeyboardEvent, from: number) {
    // Tab goes on from the menu's button.
    if (e.key === 'Escape' || e.key === 'Tab') return close()
    const place = findPlace(e.key, from, items.length, 'column')
    if (place === undefined) return
    e.preventDefault()
    frame.querySelectorAll<HTMLElement>('[role=menuitem]')[place]?.focus()
  }
  function closeByTouch(e: PointerEvent) {
    if (!frame.contains(e.target as Node)) isOpen = false
  }
  const focusFirst = (menu: HTMLElement) => menu.querySelector('button')?.focus()
</script>

<svelte:window onpointerdown={closeByTouch} />

<div class="anchor" bind:this={frame}>
  <button type="button" class="quiet" bind:this={opener} aria-label={label} title={label} aria-haspopup="menu" aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}><Icon of={Ellipsis} /></button>
  {#if isOpen}
    <div class="popup" role="menu" aria-label={label} {@attach focusFirst}>
      {#each items as item, i (item.label)}
        <button type="button" role="menuitem" tabindex="-1" onclick={() => choose(item)} onkeydown={(e) => move(e, i)}>
          <Icon of={item.icon} />
          <span>{item.label} {#if item.cost}<small>{item.cost}</small>{/if}</span>
        </button>
      {/each}
    </div>
  {/if}
</div>

<style>
  .anchor { position: relative; flex: none; }
  .quiet { width: 44px; min-height: 44px; font-size: 1.1rem; }
  .popup { inset: 100% 0 auto auto; z-index: 2; width: min(24rem, 100vw - 1.5rem); padding: .3rem; }
  .popup button { justify-content: start; gap: var(--pad); width: 100%; padding: var(--gap); border: 0; background: none; }
  .popup button { font-size: .92rem; text-align: start; outline-offset: -3px; }
  .popup button:hover { background: var(--calm-back); }
  small { display: block; margin-top: .1rem; color: var(--soft); font-size: .8rem; font-weight: 400; }
</style>
