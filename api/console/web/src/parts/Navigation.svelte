<script lang="ts">
  import { onMount } from 'svelte'
  import { allowed, route, to } from '../route.svelte'
  import { session } from '../session.svelte'
  import { t } from '../words.svelte'

  const all = $derived(allowed())
  const current = $derived(route.screen)

  // A tablet shows every screen, in two rows if need be. On a phone one row slides sideways, and a button unfolds it.
  const long = $derived(all.length > 3)
  let unfolded = $state(false)
  let nav = $state<HTMLElement>()
  let width = $state(0)
  $effect(() => {
    void [session.waiting, width] // its number widens the row, turning the tablet shortens it
    const link = current && nav?.querySelector<HTMLElement>('[aria-current]')
    // The row alone is moved: whoever reads further down stays there.
    if (nav && link) nav.scrollLeft = link.offsetLeft - (nav.clientWidth - link.offsetWidth) / 2
  })

  // What could not be loaded is loaded when its screen is opened.
  onMount(() => all.forEach((s) => s.watch?.().catch(() => {})))
</script>

{#if all.length > 1}
  <nav class="screens" class:long class:unfolded style:--columns={Math.ceil(all.length / 2)} aria-label={t('nav.label')}>
    <div class:two-rows={all.length > 6} bind:this={nav} bind:clientWidth={width}>
      {#each all as s (s.at)}
        <a href={to(s.at)} aria-current={s === current ? 'page' : undefined} onclick={() => (unfolded = false)}>
          {t(s.title)}{#if s.waiting?.()}<span class="count" aria-hidden="true">{s.waiting()}</span>{/if}
        </a>
      {/each}
    </div>
    {#if long}
      <button type="button" class="quiet" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>{t('nav.more')}</button>
    {/if}
  </nav>
  <p class="unseen" role="status">{#if session.waiting}{t('nav.waiting', { n: session.waiting })}{/if}</p>
{/if}
