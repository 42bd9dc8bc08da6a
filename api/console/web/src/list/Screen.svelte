<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { begin, Head, session, t } from '../office/kit'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import Edit, { wipeDraft } from '../person/form/Edit.svelte'
  import Page from '../person/Page.svelte'
  import Entries from './Entries.svelte'
  import { listWarrants, readSelection } from './list'
  import { acts } from './many/change.svelte'
  import ChangeMany from './many/ChangeMany.svelte'
  import Names from './names/Names.svelte'
  import Provisional from './provisional/Provisional.svelte'
  import ReviewQueue from './review/ReviewQueue.svelte'
  import State from './State.svelte'

  let { id }: { id: string } = $props()
  const [entry = '', what = ''] = $derived(id.split('/'))
  // An act keeps the selection with which its page was opened. After a reload there is none.
  const selection = $derived(what ? untrack(readSelection) : undefined)
  const selected = $derived(what === 'selected' && selection?.persons ? listWarrants(selection.persons, false) : undefined)
  const act = $derived(acts.find((one) => one === what))
  // Whoever opens another page reads on at its heading.
  let before: string | undefined
  $effect(() => {
    if (before !== undefined && before !== id) void tick().then(begin)
    before = id
  })
  session.onwipe.add(wipeDraft)
</script>

<main id="content" class="wide office">
  {#if ['', 'due', 'many', 'batch'].includes(entry)}<PostsToCall />{/if}
  {#if entry === 'new'}<Head title={t('edit.new')} /><Edit />
  {:else if entry === 'provisional'}<Provisional />
  {:else if entry === 'names'}<Names />
  {:else if entry === 'state'}<State />
  {:else if entry === 'many' && act && selection}{#key act}<ChangeMany {act} {selection} />{/key}
  {:else if !entry || entry === 'many' || (what === 'selected' && !selected)}<Entries />
  {:else if entry === 'batch'}{#key what}<Entries only="batch" batch={what} />{/key}
  {:else if entry === 'due'}{#key what}<ReviewQueue first={what} {selected} />{/key}
  {:else if entry === 'indistinct' || entry === 'displaced' || entry === 'review' || entry === 'ending' || entry === 'drafts'}
    {#key entry}<Entries only={entry} />{/key}
  {:else if entry !== 'import'}{#key entry}<Page id={entry} tab={what} />{/key}{/if}
</main>
