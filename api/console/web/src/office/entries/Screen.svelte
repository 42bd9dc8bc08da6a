<script lang="ts">
  import { tick } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { begin, to } from '../../shell/route.svelte'
  import { entries } from '../imports/entries'
  import Import, { wipeUploads } from '../imports/Import.svelte'
  import ReviewQueue from '../lifecycle/ReviewQueue.svelte'
  import ChangeMany from '../many/ChangeMany.svelte'
  import Names from '../names/Names.svelte'
  import '../office.css'
  import PostsToCall from '../parts/PostsToCall.svelte'
  import Provisional from '../provisional/Provisional.svelte'
  import { t } from '../words'
  import Edit, { wipeDraft } from './Edit.svelte'
  import Entries from './Entries.svelte'
  import Entry from './Entry.svelte'
  import { listSelectedIds, place } from './list'

  let { id }: { id: string } = $props()
  const [entry = '', what = ''] = $derived(id.split('/'))

  // Whoever opens another page reads on at its heading.
  let before: string | undefined
  $effect(() => {
    if (before !== undefined && before !== id) void tick().then(begin)
    before = id
  })
  for (const wipe of [wipeDraft, wipeUploads]) session.onwipe.add(wipe)
</script>

<main id="content" class="wide office">
  {#if ['', 'due', 'import'].includes(entry)}<PostsToCall />{/if}
  {#if entry === 'new'}<Edit />
  {:else if entry === 'provisional'}<Provisional />
  {:else if entry === 'names'}<Names />
  {:else if what === 'selected' && !place.selected.length}<Entries />
  {:else if entry === 'due'}{#key what}<ReviewQueue first={what} selected={what === 'selected' ? place.selected : undefined} />{/key}
  {:else if entry === 'many'}{#key what}<ChangeMany entries={what === 'selected' ? listSelectedIds() : undefined} />{/key}
  {:else if entry === 'import'}
    <p><a class="back" href={to('entries')}>← {t('entries.title')}</a></p>
    <h1>{t('import.entries')}</h1>
    <Import kind={entries} />
  {:else if entry === 'indistinct' || entry === 'displaced' || entry === 'review' || entry === 'ending' || entry === 'drafts'}
    {#key entry}<Entries only={entry} />{/key}
  {:else if what === 'edit'}{#key entry}<Edit id={entry} />{/key}
  {:else if entry}{#key entry}<Entry id={entry} />{/key}
  {:else}
    <Entries />
  {/if}
</main>
