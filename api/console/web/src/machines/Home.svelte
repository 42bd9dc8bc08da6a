<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'

  // What an edge post has of its home, and so what it can do alone.
  let { home }: { home: Schemas['Home'] } = $props()
  const link = $derived(home.linked ? 'home.linked' : 'home.cut')
</script>

<section class="panel" aria-labelledby="home-title">
  <h2 id="home-title">{t('home.title')}</h2>
  {#if home.removed}
    <Note>{t('home.removed')}</Note>
  {:else}
    <p class:problem={!home.linked}>{t(link)}</p>
    {#if home.unconfirmed}<Note>{t('home.unconfirmed')}</Note>{/if}
    {#if home.supervisors}<p>{t('home.supervisors', { n: home.supervisors })}</p>{:else}<Note>{t('home.nobody')}</Note>{/if}
    <p>{t('home.photos', { n: home.photos_held ?? 0 })}</p>
    {#if home.photos_missing}<Note>{t('home.photos.missing', { n: home.photos_missing })}</Note>{/if}
  {/if}
</section>
