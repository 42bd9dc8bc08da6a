<!-- One tab of a warrant: what it says, the way to change that, and what belongs beside it. -->
<script lang="ts">
  import { Card, country, moment, type Schemas, session, t, to } from '../office/kit'
  import AlertOverride from './AlertOverride.svelte'
  import Faces from './Faces.svelte'
  import Facts from './Facts.svelte'
  import Edit from './form/Edit.svelte'
  import Named from './Named.svelte'
  import { type Part, parts } from './parts'
  import Sharing from './Sharing.svelte'
  import { told } from './told'
  import { mayChange } from './wanted.svelte'

  type Props = { entry: Schemas['Entry']; part: Part; isEditing: boolean; changed: () => Promise<void> }
  let { entry, part, isEditing, changed }: Props = $props()
  const mayWrite = $derived(mayChange(entry) && entry.status !== 'withdrawn')
  const isEmpty = $derived(!told(entry).some(({ key, lines }) => parts[part].includes(key) && lines.length))
</script>

<div class="halves">
  <div>
    {#if isEditing && mayWrite}
      {#key part}<Edit id={entry.id} {part} saved={changed} />{/key}
    {:else}
      <Card title={t('entry.said')}>
        {#snippet aside()}
          {#if mayWrite}<a class="button" href={to('entries', `${entry.id}/edit-${part}`)}>{t(isEmpty ? 'edit.add' : 'entry.edit')}</a>{/if}
        {/snippet}
        {#if !isEmpty}<Facts of={entry} only={parts[part]} />
        {:else if part !== 'warrant'}<p>{t(`part.none.${part}`)}</p>{/if}
        {#if part === 'documents'}
          {#each entry.distinct_from ?? [] as other (other.entry)}
            <p>{t('column.distinct_from')} <Named id={other.entry} /> <span class="note"><bdi>{other.reason}</bdi></span></p>
          {/each}
        {:else if part === 'warrant'}
          <p class="hint">
            {#if entry.references}<span class="line">{t('entry.references')} <bdi>{entry.references.join(', ')}</bdi></span>{/if}
            {#if entry.source}
              {const row = $derived([entry.source.list, entry.source.id].filter(Boolean).join(', '))}
              <span class="line">{t('entry.source', { format: t(`entry.source.${entry.source.format}`) })} <bdi>{row}</bdi></span>
            {/if}
            <span class="line">{t('entry.origin', { owner: `${country(entry.origin.country)}, ${entry.origin.authority}` })}</span>
            {t('entry.changed', { revision: entry.revision, at: moment(entry.updated_at) })} · <span class="id">{entry.id}</span>
          </p>
        {/if}
      </Card>
    {/if}
  </div>
  <div>
    {#if part === 'identity'}
      <Faces {entry} write={mayWrite} {changed} />
      {#if mayWrite && entry.names.length && session.may('entries.decide')}<AlertOverride {entry} {changed} />{/if}
    {:else if part === 'sharing'}<Sharing {entry} />{/if}
  </div>
</div>
