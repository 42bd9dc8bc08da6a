<!-- Who the person is, where he is, and what makes him dangerous. -->
<script lang="ts">
  import { EqualNot, Lock, TriangleAlert, UserRound } from 'lucide'
  import type { Snippet } from 'svelte'
  import { advice, country, Icon, listed, type Schemas, session, t, Tag, wordBirths } from '../office/kit'
  import Status from './Status.svelte'
  import { looks, namePlace } from './stops'
  import { isOwnerUnknown, nameEntry } from './told'
  import { isForeign, type Wanted } from './wanted.svelte'

  let { wanted, entry, children }: { wanted: Wanted; entry: Schemas['Entry']; children: Snippet } = $props()
  const current = $derived(wanted.warrants.filter((e) => e === entry || e.end_kind !== 'mistaken'))
  const photo = $derived.by(() => {
    const photos = wanted.warrants.flatMap((e) => e.faces.filter((f) => f.has_photo).map((f) => `/v1/entries/${e.id}/faces/${f.id}/photo`))
    return session.may('photos.read') ? photos[0] : undefined
  })
  let missingPhoto = $state<string>()
  const facts = $derived([
    ...entry.names.slice(1, 3).map((name) => t('person.alias', { name: name.full })),
    ...wordBirths(entry.births).slice(0, 2),
    ...(entry.nationalities ?? []).map(country),
  ])
  /** Those who are held as this person or, without any, the last stop at which he was identified. */
  const whereabouts = $derived.by(() => {
    const stops = wanted.story.value?.stops ?? []
    const held = stops.filter((stop) => stop.outcome === 'held')
    return held.length ? held : stops.filter((stop) => stop.verdict === 'confirmed').slice(0, 1)
  })
  const partners = $derived((wanted.holders.value ?? []).flatMap(({ items }) => items.filter((holder) => holder.state === 'holds')))
</script>

<header class="person">
  <span class="likeness">
    {#if photo && photo !== missingPhoto}<img src="{photo}?consistency=local" alt="" onerror={() => (missingPhoto = photo)} />
    {:else}<Icon of={UserRound} />{/if}
  </span>
  <div class="who">
    <h1><bdi>{nameEntry(entry)}</bdi></h1>
    <p class="hint">{#each facts as fact, i (i)}{i ? ' · ' : ''}<bdi>{fact}</bdi>{/each}</p>
    <p class="tags">
      <Status of={entry.status} />
      {#if entry.status !== 'active' && wanted.inForce.length}<Tag tone="warn">{t('person.elsewhere')}</Tag>{/if}
      {#if isOwnerUnknown(entry) && !entry.limited}<Tag tone="plain">{t('person.unknown')}</Tag>{/if}
      {#each whereabouts as stop (stop.id)}
        <Tag tone={looks[stop.outcome][1]} icon={stop.outcome === 'held' ? Lock : undefined}>{advice(stop.title)} · {namePlace(stop)}</Tag>
        {#each stop.in_favour ?? [] as line, i (i)}<Tag tone="favour" icon={EqualNot}>{advice(line)}</Tag>{/each}
        {#each stop.warnings ?? [] as { brief, text }, i (i)}<Tag tone="warn">{advice(brief ?? text)}</Tag>{/each}
      {/each}
      {#each new Set(current.flatMap((e) => e.warnings ?? [])) as danger (danger)}
        <Tag tone="danger" icon={TriangleAlert}>{t(`entry.warning.${danger}`)}</Tag>
      {/each}
      {#each new Set(current.flatMap((e) => e.caveats ?? [])) as caveat (caveat)}<Tag tone="warn"><bdi>{caveat}</bdi></Tag>{/each}
      {#if entry.minor}<Tag tone="warn">{t('entry.minor')}</Tag>{/if}
      {#if entry.specimen}<Tag tone="plain">{t('card.specimen')}</Tag>{/if}
      {#if isForeign(entry)}<Tag>{t('entry.origin', { owner: `${country(entry.origin.country)}, ${entry.origin.authority}` })}</Tag>{/if}
      {#if partners.length}
        <Tag>{t('person.shared', { countries: listed([...new Set(partners.map((holder) => country(holder.partner)))]) })}</Tag>
      {/if}
    </p>
  </div>
  {@render children()}
</header>

<style>
  header { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap) 1.1rem; margin-bottom: var(--pad); }
  .likeness { display: grid; place-items: center; width: 5.4rem; height: 6.6rem; overflow: hidden; border-radius: var(--radius); }
  .likeness { background: var(--rule); color: var(--soft); font-size: 2.4rem; }
  img { width: 5.4rem; height: 6.6rem; object-fit: cover; }
  .who { flex: 1 1 8rem; min-width: 0; overflow-wrap: anywhere; }
  .who h1, .hint { margin: 0; }
  .hint { font-size: inherit; }
</style>
