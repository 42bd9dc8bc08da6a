<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { t } from './words'

  // What an edge post has of its home, and so what it can do alone.
  let { home }: { home: Schemas['Home'] } = $props()
  const link = $derived(home.linked ? 'home.linked' : 'home.cut')
</script>

<section class="panel" aria-labelledby="home-title">
  <h2 id="home-title">{t('home.title')}</h2>
  {#if home.removed}
    <p class="problem">{t('home.removed')}</p>
  {:else}
    <p class:problem={!home.linked}>{t(link)}</p>
    {#if home.unconfirmed}<p class="problem">{t('home.unconfirmed')}</p>{/if}
    {#if home.supervisors}<p>{t('home.supervisors', { n: home.supervisors })}</p>{:else}<p class="problem">{t('home.nobody')}</p>{/if}
    <p>{t('home.photos', { n: home.photos_held ?? 0 })}</p>
    {#if home.photos_missing}<p class="problem">{t('home.photos.missing', { n: home.photos_missing })}</p>{/if}
  {/if}
</section>
