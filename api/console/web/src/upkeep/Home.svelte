<script lang="ts">
  import { Card, Note, type Schemas, t } from '../office/kit'

  // What an edge post has of its home, and so what it can do alone.
  let { home }: { home: Schemas['Home'] } = $props()
</script>

<Card title={t('home.title')}>
  {#if home.removed}
    <Note>{t('home.removed')}</Note>
  {:else}
    <Note tone={home.linked ? 'good' : 'warn'}>{t(home.linked ? 'home.linked' : home.outdated ? 'home.outdated' : 'home.cut')}</Note>
    {#if home.unconfirmed}<Note>{t('home.unconfirmed')}</Note>{/if}
    {#if home.supervisors}<p>{t('home.supervisors', { n: home.supervisors })}</p>{:else}<Note>{t('home.nobody')}</Note>{/if}
    <p>{t('home.photos', { n: home.photos_held ?? 0 })}</p>
    {#if home.photos_missing}<Note>{t('home.photos.missing', { n: home.photos_missing })}</Note>{/if}
  {/if}
</Card>
