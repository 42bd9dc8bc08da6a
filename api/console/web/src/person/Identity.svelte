<!-- All that one warrant says, and its photos. -->
<script lang="ts">
  import { Card, country, moment, type Schemas, session, t } from '../office/kit'
  import AlertOverride from './AlertOverride.svelte'
  import Faces from './Faces.svelte'
  import Facts from './Facts.svelte'
  import { mayChange } from './wanted.svelte'

  let { entry, changed }: { entry: Schemas['Entry']; changed: () => Promise<void> } = $props()
  const mayWrite = $derived(mayChange(entry) && entry.status !== 'withdrawn')
</script>

<div class="halves">
  <Card title={t('entry.said')}>
    <Facts of={entry} />
    <p class="hint">
      {#if entry.references}<span class="line">{t('entry.references')} <bdi>{entry.references.join(', ')}</bdi></span>{/if}
      {#if entry.source}
        {const row = $derived([entry.source.list, entry.source.id].filter(Boolean).join(', '))}
        <span class="line">{t('entry.source', { format: t(`entry.source.${entry.source.format}`) })} <bdi>{row}</bdi></span>
      {/if}
      <span class="line">{t('entry.origin', { owner: `${country(entry.origin.country)}, ${entry.origin.authority}` })}</span>
      {t('entry.changed', { revision: entry.revision, at: moment(entry.updated_at) })} · <span class="id">{entry.id}</span>
    </p>
  </Card>
  <div>
    <Faces {entry} write={mayWrite} {changed} />
    {#if mayWrite && session.may('entries.decide')}<AlertOverride {entry} {changed} />{/if}
  </div>
</div>
