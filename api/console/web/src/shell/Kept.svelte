<!-- Keeps an office screen alive behind the lock, so that no form loses its text. It is taken out of the page meanwhile. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { session } from '../account/session.svelte'
  import { route } from './route.svelte'

  let { children }: { children: Snippet } = $props()
  const isIn = $derived(session.phase === 'in')
  const address = $derived(`${route.screen?.at}/${route.id}`)
  /** The address of the office screen that was open. Another address, or another person, ends it. */
  let kept = $state('')
  session.onwipe.add(() => (kept = ''))
  $effect(() => {
    // The screens with a camera or a live queue must stop, and keep their text in modules.
    if (isIn) kept = /^(today|second|search|shift|reports|manifest)/.test(address) ? '' : address
    else if (kept !== address) kept = ''
  })

  function hideWhileLocked(screen: HTMLElement): (() => void) | undefined {
    if (isIn) return
    const frame = screen.parentElement!
    const focused = screen.querySelector<HTMLElement>(':focus')
    screen.remove()
    document.getElementById('printed')?.remove()
    return () => {
      frame.append(screen)
      for (const dialog of screen.querySelectorAll('dialog')) {
        dialog.open = false
        dialog.showModal()
      }
      focused?.focus()
    }
  }
</script>

<div class="kept">
  <div class="kept" {@attach hideWhileLocked}>{#if isIn || kept === address}{@render children()}{/if}</div>
</div>
