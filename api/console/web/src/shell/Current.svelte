<script lang="ts">
  import { tick } from 'svelte'
  import { session } from '../account/session.svelte'
  import { t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { begin, route } from './route.svelte'
  import { isOutdated } from './upgrade.svelte'

  let tries = $state(0)
  // The same screen as long as whoever is signed in does: what is open is not made anew each time that the node is asked.
  const screen = $derived(route.screen)
  const loading = $derived.by(() => {
    void tries
    return screen?.load().catch((e: unknown) => {
      void session.look() // The node may have a new version.
      throw e
    })
  })
  // Whoever goes to another screen, or back to its beginning, reads on at its heading.
  let before = { screen: route.screen, id: route.id }
  $effect(() => {
    const now = { screen: route.screen, id: route.id }
    const moved = now.screen !== before.screen || (before.id && !now.id)
    before = now
    if (moved) void loading?.then(tick).then(begin, () => {})
  })
</script>

{#if route.screen}
  {#key screen}<!-- the one before must not get the id of the next -->
  {#await loading}
    <main id="content" class="wide">
      <p class="hint" role="status">{t('app.starting')}</p>
      <div class="placeholder"></div>
      <div class="placeholder"></div>
    </main>
  {:then part}
    {#if part}<part.default id={route.id} />{/if}
  {:catch}
    <main id="content" class="narrow">
      <h1>{t(route.screen.title)}</h1>
      <p class="problem" role="alert"><Icon /> {t(isOutdated() ? 'upgrade.needed' : 'nav.failed')}</p>
      {#if !isOutdated()}<button onclick={() => tries++}>{t('problem.again')}</button>{/if}
    </main>
  {/await}
  {/key}
{:else}
  <main id="content" class="narrow"><h1>{t('app.title')}</h1><p>{t('problem.forbidden')}</p></main>
{/if}
