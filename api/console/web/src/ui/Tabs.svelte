<!-- Tabs above the one panel that is shown. The arrow keys go from tab to tab. -->
<script lang="ts" generics="Key extends string">
  import type { Snippet } from 'svelte'
  import { findPlace } from './arrows'

  type Props = { tabs: { key: Key; label: string }[]; shown: Key; label: string; choose: (key: Key) => void; children: Snippet }
  let { tabs, shown, label, choose, children }: Props = $props()
  const id = $props.id()
  // On a phone the row slides sideways. It alone is moved, so that the page stays where it is.
  $effect(() => {
    const tab = document.getElementById(`${id}-${shown}`)
    tab?.parentElement?.scrollTo({ left: tab.offsetLeft - tab.parentElement.offsetLeft - 40 })
  })

  function move(e: KeyboardEvent, from: number) {
    const tab = tabs[findPlace(e.key, from, tabs.length, 'row') ?? -1]
    if (!tab) return
    e.preventDefault()
    choose(tab.key)
    document.getElementById(`${id}-${tab.key}`)?.focus()
  }
</script>

<div>
  <div role="tablist" aria-label={label}>
    {#each tabs as tab, i (tab.key)}
      <button type="button" role="tab" id="{id}-{tab.key}" aria-selected={tab.key === shown} aria-controls={id}
        tabindex={tab.key === shown ? 0 : -1} onclick={() => choose(tab.key)} onkeydown={(e) => move(e, i)}><span>{tab.label}</span></button>
    {/each}
  </div>
  <div role="tabpanel" {id} aria-labelledby="{id}-{shown}" tabindex="0">{@render children()}</div>
</div>

<style>
  [role='tablist'] { display: flex; gap: 1.5rem; border-bottom: 1px solid var(--rule); }
  button { min-width: 44px; padding: 0; border: 0; border-radius: 0; background: none; color: var(--soft); font-size: .92rem; }
  [aria-selected='true'] { box-shadow: inset 0 -3px var(--main); color: var(--main); }
  [role='tabpanel'] { padding-top: var(--gap); }
  @media (max-width: 30rem) {
    [role='tablist'] { justify-content: space-between; gap: var(--gap); overflow-x: auto; }
    button { min-width: min-content; padding-inline: 2px; font-size: .8rem; outline-offset: -3px; }
    span { min-width: 40px; }
  }
</style>
