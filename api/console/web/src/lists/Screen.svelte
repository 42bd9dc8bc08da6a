<script lang="ts">
  import { tick } from 'svelte'
  import { session } from '../account/session.svelte'
  import { entries } from '../imports/entries'
  import Import, { wipeUploads } from '../imports/Import.svelte'
  import '../office/office.css'
  import { t } from '../office/words'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import Entry from '../person/Entry.svelte'
  import Edit, { wipeDraft } from '../person/form/Edit.svelte'
  import { begin, to } from '../shell/route.svelte'
  import Entries from './Entries.svelte'
  import { listSelectedIds, place } from './list'
  import ChangeMany from './many/ChangeMany.svelte'
  import Names from './names/Names.svelte'
  import Provisional from './provisional/Provisional.svelte'
  import ReviewQueue from './review/ReviewQueue.svelte'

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
