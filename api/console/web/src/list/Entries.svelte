<!-- The list, with one row for a person. -->
<script lang="ts">
  import { FilePen, ListChecks, SpellCheck, TriangleAlert, UserRound } from 'lucide'
  import { onDestroy, untrack } from 'svelte'
  import {
    ActionMenu, answer, api, country, DataTable, day, Head, Icon, Input, listCategories, Note, Reading, type Schemas, session, t, to,
    wordBirths,
  } from '../office/kit'
  import { isOwn } from '../office/owner'
  import { pageSize, type Query } from '../office/table/place.svelte'
  import Status from '../person/Status.svelte'
  import { nameEntry } from '../person/told'
  import { awaitsActivation, conditions, missesNewPassport } from './alerts/counts'
  import Export from './export/Export.svelte'
  import { hasEnded, listWarrants, loadPersons, type Person, place, readSelection, type Selection } from './list'
  import { horizonDays } from './review/horizon'
  import { Thumbnails } from './thumbnails.svelte'

  type Entry = Schemas['EntrySummary']

  /** A link from the counts names the filter with which the list opens. Coming back to it keeps the place. */
  let { only, batch = '' }: { only?: 'indistinct' | 'displaced' | 'review' | 'ending' | 'drafts' | 'batch'; batch?: string } = $props()
  untrack(() => {
    // The entries of one import are shown at its address alone, so that no later act or export is narrowed to them unawares.
    if (place.filters.batch !== batch) place.reset({ batch })
    if (!only || history.state === only) return
    history.replaceState(only, '')
    if (only === 'batch') place.reset({ batch })
    else if (only === 'drafts') place.reset({ status: 'draft' })
    else place.reset({ due: only, status: only === 'review' || only === 'ending' ? '' : 'active' })
  })

  const mayWrite = session.may('entries.write')
  const cluster = new Reading<Schemas['ClusterStatus']>(() => answer(api.GET('/v1/cluster')))
  const knowsOwner = session.may('cluster.read') ? cluster.look() : undefined
  const thumbnails = new Thumbnails()
  onDestroy(() => thumbnails.release())
  let isExporting = $state(false)
  const selection = $derived(readSelection())
  const noticeCount = $derived.by(() => {
    const { exports = [], alerts } = cluster.value ?? {}
    const doubts = [alerts?.own.with_document || alerts?.own.never, alerts?.displaced, alerts?.floor_over_budget]
    return exports.length + doubts.filter(Boolean).length
  })

  async function load(query: Query) {
    await knowsOwner
    const page = await loadPersons(query, (e) => isOwn(e.origin, cluster.value))
    if (query.limit === pageSize) void thumbnails.load(page.items.flatMap((person) => person.warrants.find((e) => e.faces) ?? []))
    return page
  }

  const any = $derived(['', t('all')] as const)
  const statuses = ['draft', 'active', 'suspended', 'withdrawn', 'expired'] as const
  const origins = $derived([...new Set([session.me?.country ?? [], session.me?.stamp.partners?.map((p) => p.origin) ?? []].flat())])
  const dueChoices = $derived([
    any,
    ['review', t('entries.due.review', { n: horizonDays })],
    ['ending', t('entries.due.soon', { n: horizonDays })],
    ['later', t('entries.due.later')],
    ['indistinct', t('alerts.filter.indistinct')],
    ['displaced', t('alerts.filter.displaced')],
  ] as const)
  const columns = $derived([
    { head: t('entries.person'), sort: 'name' },
    { head: t('case'), sort: 'case_reference' },
    { head: t('column.status') },
    { head: t('entries.review'), sort: 'review_by' },
    { head: t('column.expires_at'), sort: 'expires_at' },
    { head: t('alerts.column') },
  ])
  const menu = $derived(([
    [mayWrite && !!selection, ListChecks, t('many.title'), 'many/share'],
    [true, FilePen, t('provisional.title'), 'provisional'],
    [session.may('families.read'), SpellCheck, t('families.title'), 'names'],
  ] as const).flatMap(([isOffered, icon, label, page]) =>
    isOffered ? [{ icon, label, run: () => (location.hash = to('entries', page)) }] : []))

  const namePerson = ({ lead }: Person): string => nameEntry(lead)
  const nameSelectable = (person: Person): string | undefined => (person.own.length ? namePerson(person) : undefined)
  const nameOwner = ({ origin }: Entry) =>
    origin && cluster.value && !isOwn(origin, cluster.value) && `${country(origin.country)}, ${origin.authority}`
  const listRemarks = (e: Entry): string => [
    e.indistinct && e.alerts === 'always' && t('alerts.anyway'), e.displaced && t('alerts.displaced'), e.relies_on_word && t('alerts.word'),
  ].filter(Boolean).join(' ')

  const isNarrowed = $derived(!!selection && (!!selection.persons || Object.keys(selection.filter).length > 0))
  /** Whether the selection may hold entries that have ended, or else entries in force. */
  function mayHold({ filter, persons }: Selection, areEnded: boolean): boolean {
    const isWhole = place.shown?.items.length === place.shown?.total
    if (persons ?? isWhole) return listWarrants(persons ?? place.shown?.items ?? [], areEnded).length > 0
    return !filter.status || ['withdrawn', 'expired'].includes(filter.status) === areEnded
  }

  /** An export takes the entries in force, and ended ones only by their status. */
  function describeExport({ filter, persons }: Selection): Omit<Schemas['ListExport'], 'format' | 'reason'> {
    if (!persons) return filter
    const current = listWarrants(persons, false)
    const ended = listWarrants(persons, true).filter((e, _, all) => e.status === all[0]?.status)
    if (current.length || !ended[0]) return { entries: current.map(({ id }) => id) }
    return { entries: ended.map(({ id }) => id), status: ended[0].status }
  }
</script>

{#snippet acts()}
  {#if selection && mayHold(selection, false)}
    <a class="button" href={to('entries', 'many/share')}>{t('entries.share')}</a>
    {#if selection.persons}<a class="button" href={to('entries', 'due/selected')}>{t('entries.assess')}</a>{/if}
    <a class="button" href={to('entries', 'many/end')}>{t('entry.withdraw')}</a>
  {/if}
  {#if selection && mayHold(selection, true)}<a class="button" href={to('entries', 'many/relist')}>{t('relist.go')}</a>{/if}
  {#if selection?.filter.batch}<a class="button" href={to('entries', 'many/undo')}>{t('many.part')}</a>{/if}
  <button type="button" onclick={() => (isExporting = true)}>{t('entries.sheet')}</button>
{/snippet}

{#snippet lines(first: string, second: string, isWarning = false)}
  <div class="lines" title="{first} {second}">
    <span class={{ warn: isWarning }}>{#if isWarning}<Icon /> {/if}<bdi>{first}</bdi></span> <span class="note"><bdi>{second}</bdi></span>
  </div>
{/snippet}

{#snippet deadline(current: Entry[], field: 'review_by' | 'expires_at')}
  {const [e] = $derived([...current].sort((a, b) => Date.parse(a[field]) - Date.parse(b[field])) as [Entry])}
  {const isDue = $derived(!hasEnded(e) && e.status !== 'draft' && Date.parse(e[field]) - session.nodeNow <= horizonDays * 86_400_000)}
  <td class={['short', { warn: isDue }]}>{#if isDue}<Icon /> {/if}{day(e[field])}</td>
{/snippet}

<Head title={t('nav.entries')}>
  <a class="button quiet" href={to('entries', 'state')}>
    {#if noticeCount}<Icon of={TriangleAlert} />{t('entries.notices', { n: noticeCount })}{:else}{t('entries.state')}{/if}
  </a>
  {#if mayWrite}
    <a class="button" href={to('entries', 'due')}>{t('due.title')}</a>
    <a class="button" href={to('imports')}>{t('import.title')}</a>
  {/if}
  <!-- An export holds the country's own entries only. -->
  {#if session.may('entries.export') && ['', session.me?.country].includes(place.filters.origin)}
    <button type="button" aria-expanded={isExporting} onclick={() => (isExporting = !isExporting)}>{t('export.open')}</button>
  {/if}
  {#if mayWrite || (session.may('provisional.write') && !session.me?.stamp.connected)}
    <a class="button main" href={to('entries', 'new')}>{t('edit.new')}</a>
  {/if}
  <ActionMenu items={menu} label={t('acts')} />
</Head>
{#if place.filters.batch}
  <Note tone="calm">{t('many.written')} <a class="back" href={to('entries')}>{t('many.everybody')}</a></Note>
{/if}
{#if isExporting && selection}
  <Export filters={describeExport(selection)} close={() => (isExporting = false)} done={() => cluster.look()} />
{:else if isExporting && place.shown}<Note role="status">{t('entries.tick')}</Note>{/if}
<DataTable {place} {columns} {load} label={t('nav.entries')} searchLabel={t('entries.words')} none={t('entries.none')}
  usualSort={place.words ? '' : '-updated_at'} nameSelectable={mayWrite ? nameSelectable : undefined}>
  {#snippet filters()}
    {#if place.typed.trim()}
      <Input label={t('reason')} at="/reason" bind:value={place.filters.reason} maxlength={500} title={t('reason.hint')} />
    {/if}
    <Input label={t('case')} at="/case" bind:value={place.filters.case} maxlength={200} onchange={() => place.reload?.()} />
    <Input label={t('column.status')} at="/status" bind:value={place.filters.status}
      options={[any, ...statuses.map((s) => [s, t(`status.${s}`)] as const)]} />
    <Input label={t('column.category')} at="/category" bind:value={place.filters.category} options={[any, ...listCategories()]} />
    {#if origins.length > 1}
      <Input label={t('entries.origin')} at="/origin" bind:value={place.filters.origin}
        options={[any, ...origins.map((code) => [code, country(code)] as const)]} />
    {/if}
    <Input label={t('unit.trouble')} at="/due" bind:value={place.filters.due} options={dueChoices} />
  {/snippet}
  {#snippet actions()}{@render acts()}{/snippet}
  {#snippet links()}
    {#if mayWrite && isNarrowed}<strong>{t('entries.whole', { n: place.shown?.total ?? 0 })}</strong>{@render acts()}
    {:else if mayWrite && place.shown?.words && place.shown.items.length}<span class="note">{t('entries.tick')}</span>{/if}
    {#if place.typed.trim()}<span class="note">{t('entries.reason.hint')}</span>{/if}
  {/snippet}
  {#snippet row(person)}
    {const { lead, warrants } = $derived(person)}
    {const current = $derived(hasEnded(lead) ? warrants : warrants.filter((e) => !hasEnded(e)))}
    {const best = $derived(conditions.flatMap((when) => current.filter((e) => e.alerts === when && !awaitsActivation(e)))[0])}
    {const photo = $derived(warrants.map((e) => thumbnails.urls[e.id]).find(Boolean))}
    {const asked = $derived([...new Set(current.flatMap((e) => [nameOwner(e), t(`action.${e.action}`)]))].filter(Boolean))}
    <th scope="row">
      <div class="person">
        {#if photo}<img class="thumbnail" src={photo} alt="" />{:else}<span class="thumbnail"><Icon of={UserRound} /></span>{/if}
        <div class="lines">
          <a href={to('entries', lead.id)}><bdi>{namePerson(person)}</bdi></a>
          <span class="note">
            {#each [wordBirths(lead.births)[0], ...lead.names.slice(1).map((name) => name.full)].filter(Boolean) as fact, i (i)}
              {i ? ' · ' : ''}<bdi>{fact}</bdi>
            {/each}
          </span>
        </div>
      </div>
    </th>
    <td>{@render lines([...new Set(current.map((e) => e.case_reference))].filter(Boolean).join(', '), asked.join(' · '))}</td>
    <td class="short"><Status of={lead.status} />{#if lead.specimen}<span class="note">{t('card.specimen')}</span>{/if}</td>
    {@render deadline(current, 'review_by')}
    {@render deadline(current, 'expires_at')}
    <td>
      {#if best}
        {@render lines(t(`alerts.${best.as_namesake ? 'namesake' : best.alerts!}`), listRemarks(best), missesNewPassport(best.alerts))}
      {:else}{awaitsActivation(lead) ? t('alerts.inactive') : '–'}{/if}
    </td>
  {/snippet}
</DataTable>

<style>
  th, td { padding-block: .15rem; line-height: 1.2; }
  .person { display: flex; align-items: center; gap: var(--pad); }
  span.thumbnail { display: grid; place-items: center; color: var(--line); }
  .lines { max-width: 18vw; min-width: 9rem; }
  .person .lines { max-width: 22vw; }
  .lines > * { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  th .lines > a { display: block; min-height: 0; margin: 0; }
  @media (max-width: 74.99rem) { .lines, .person .lines { max-width: 15rem; } }
</style>
