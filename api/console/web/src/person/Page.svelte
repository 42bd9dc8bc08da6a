<!-- A wanted person's page. The address names one of his warrants, which the tabs and the acts are about. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { awaitsActivation } from '../list/alerts/counts'
  import { Card, Head, PageTabs, type Schemas, session, Shown, t, to } from '../office/kit'
  import Acts from './Acts.svelte'
  import PostsToCall from './ending/PostsToCall.svelte'
  import Facts from './Facts.svelte'
  import Findable from './Findable.svelte'
  import { hasUnsaved, warnings } from './form/Edit.svelte'
  import Header from './Header.svelte'
  import History from './History.svelte'
  import Impact from './Impact.svelte'
  import Looks from './Looks.svelte'
  import Part from './Part.svelte'
  import { isPart } from './parts'
  import Task from './Task.svelte'
  import Timeline from './Timeline.svelte'
  import { mayChange, Wanted } from './wanted.svelte'
  import Warning from './Warning.svelte'
  import Warrants from './Warrants.svelte'

  let { id, tab }: { id: string; tab: string } = $props()
  const wanted = untrack(() => new Wanted(id))
  const isEditing = $derived(tab.startsWith('edit-'))
  let acts = $state<Acts>()
  let check = $state<Impact>()
  void wanted.look()

  const listTabs = (e: Schemas['Entry']) => [
    '', 'identity', 'documents', 'objects', 'warrant',
    ...(mayChange(e) ? ['sharing', 'history'] : []), ...(session.may('audit.read') ? ['looks'] : []),
  ].map((key): [string, string] => [key, t(`tab.${(key || 'overview') as 'overview'}`)])
  const findAddress = (entry: string, key: string) => to('entries', key ? `${entry}/${key}` : entry)
  /** Whether no other part of the page gives this warning. */
  const isUnsaid = ({ code }: Schemas['Warning']) => code !== 'indistinct' && !(code === 'likely_duplicate' && check?.showsDuplicates())
</script>

{#snippet overview(e: Schemas['Entry'])}
  <div class="beside-main">
    <div>
      {#if session.may('cases.read') && e.status !== 'draft'}<Timeline story={wanted.story} warrants={wanted.warrants} />
      {:else}<Card title={t('entry.said')}><Facts of={e} /></Card>{/if}
    </div>
    <div>
      <Card title={t('person.warrants')}><Warrants {wanted} /></Card>
      {#if !awaitsActivation(e)}<Findable {wanted} />{/if}
    </div>
  </div>
{/snippet}

{#if !wanted.entry.value}<Head title={t('entry.title')} back={[to('entries'), t('nav.entries')]} />{/if}
<Shown of={wanted.entry}>
  {#snippet children(e)}
    <Header {wanted} entry={e}><Acts bind:this={acts} {wanted} entry={e} /></Header>
    {#if acts}<Task {wanted} entry={e} {acts} />{/if}
    {#each warnings(e.id).filter(isUnsaid) as one, i (i)}<Warning of={one} />{/each}
    <PostsToCall entry={id} />
    {#if mayChange(e) && awaitsActivation(e) && !isEditing && acts}
      {#key e.revision}<Impact bind:this={check} entry={e} {acts} reread={() => wanted.look()} />{/key}
    {/if}
    <PageTabs label={t('entry.title')} tabs={listTabs(e)} asked={tab.replace(/^edit-/, '')}
      address={(key) => findAddress(id, hasUnsaved(id, key) ? `edit-${key}` : key)}>
      {#snippet children(shown)}
        {#if shown && wanted.warrants.length > 1}
          <p class="does warrants">
            {t('person.which')}
            {#each [...wanted.warrants].sort((a, b) => a.id.localeCompare(b.id)) as one (one.id)}
              <a class="button" href={findAddress(one.id, tab)} aria-current={one.id === id}><bdi>{one.case_reference}</bdi></a>
            {/each}
          </p>
        {/if}
        {#if isPart(shown)}<Part entry={e} part={shown} {isEditing} changed={() => wanted.look()} />
        {:else if shown === 'history'}<History {id} revision={e.revision} />
        {:else if shown === 'looks'}<Looks {id} />
        {:else}{@render overview(e)}{/if}
      {/snippet}
    </PageTabs>
  {/snippet}
</Shown>

<style>
  .warrants { margin: 0 0 var(--pad); color: var(--soft); }
  [aria-current='true'] { border-color: var(--main); background: var(--calm-back); box-shadow: 0 0 0 1px var(--main); }
</style>
