<!-- A person's warrants, each with what it asks. The case knows those that have ended too. -->
<script lang="ts">
  import { day, join, Row, t, Tag, to } from '../office/kit'
  import Status from './Status.svelte'
  import { isOwnerUnknown } from './told'
  import { isForeign, type Wanted } from './wanted.svelte'

  let { wanted }: { wanted: Wanted } = $props()
  const unread = $derived(wanted.story.value?.warrants.filter(({ entry_id }) => wanted.warrants.every((e) => e.id !== entry_id)) ?? [])
</script>

<ul class="rows">
  {#each wanted.warrants as e (e.id)}
    {const isActive = $derived(e.status === 'active')}
    {const dates = $derived(t('person.dates', { review: day(e.review_by), end: day(e.expires_at) }))}
    <Row title={join(e.case_reference, e.offence) || t(`category.${e.category}`)} note={join(e.origin.authority, isActive && dates)}
      href={e.id === wanted.id ? undefined : to('entries', e.id)}>
      {#if isActive && isOwnerUnknown(e) && !e.limited}<Tag tone="plain">{t('person.unknown')}</Tag>
      {:else if isActive}<Tag tone={e.action === 'arrest' ? 'danger' : 'calm'}>{t(`action.${e.action}`)}</Tag>
      {:else}<Status of={e.status} />{/if}
    </Row>
  {/each}
  {#each unread as { entry_id: id, case_reference: reference, offence, owner, end_kind: kind } (id)}
    <Row title={join(reference, offence) || t('entry.title')} note={owner} href={to('entries', id)}>
      {#if kind}<Tag tone="plain">{t(`end.${kind}`)}</Tag>{/if}
    </Row>
  {/each}
</ul>
{#if wanted.entry.value && isForeign(wanted.entry.value)}<p class="hint">{t('entry.foreign')}</p>{/if}
