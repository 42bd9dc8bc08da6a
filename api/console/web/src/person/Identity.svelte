<!-- All that one warrant says, and its photos. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { country, moment } from '../lib/words.svelte'
  import { t } from '../office/words'
  import Card from '../ui/Card.svelte'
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
        {@const { format, list, id } = entry.source}
        <span class="line">{t('entry.source', { format: t(`entry.source.${format}`) })} <bdi>{[list, id].filter(Boolean).join(', ')}</bdi></span>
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
