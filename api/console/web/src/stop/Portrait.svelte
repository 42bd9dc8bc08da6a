<!-- A traveller's small photo, or a figure in its place. His photo and name are fetched once it is in view. -->
<script lang="ts">
  import { FileText, UserRound } from 'lucide'
  import { untrack } from 'svelte'
  import { findStopId, type Standing } from '../referral/standing'
  import { Icon, session } from '../shell/kit'
  import { findPresented, watchView } from './presented.svelte'

  // fetches is off on a screen that reads the whole attachment itself.
  let { record, fetches = true }: { record: Standing; fetches?: boolean } = $props()
  const known = $derived(findPresented(findStopId(record)))
  const isAtPost = $derived(record.stop?.at_post)
  let isInView = $state(false)
  const observe = watchView((isSeen) => (isInView = isSeen))

  $effect(() => (isAtPost ? known.hold() : undefined))
  $effect(() => {
    const shown = record
    if (fetches && isAtPost && isInView && session.reachable) untrack(() => known.load(shown))
  })
</script>

<span {@attach observe}>
  {#if known.photo}<img src={known.photo} alt="" />{:else}<Icon of={record.document ? FileText : UserRound} />{/if}
</span>

<style>
  span { display: grid; flex: none; place-items: center; background: var(--rule); color: var(--soft); }
  span, img { width: 2.5rem; height: 2.75rem; border-radius: var(--radius); object-fit: cover; }
</style>
