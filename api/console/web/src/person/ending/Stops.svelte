<script lang="ts">
  import { untrack } from 'svelte'
  import { country, listed, Note, t } from '../../office/kit'
  import { describePlace, listHeldOnOthers, listPartnersToCall, locateStop, readStops } from '../stops'
  import PostsToCall from './PostsToCall.svelte'
  import StopList from './StopList.svelte'

  // Who waits or is held on an entry that is about to end, and which partners must be phoned.
  let { id }: { id: string } = $props()
  // A prisoner can pass from another warrant to this one between two readings. In this order, he is in one of them at least.
  const heldOnOthers = untrack(() => listHeldOnOthers(id))
  const stops = Promise.allSettled([heldOnOthers]).then(() => readStops(id))
  const answers = untrack(() => Promise.allSettled([stops, listPartnersToCall(id), heldOnOthers]))
  let isSettled = false
  void answers.then(() => (isSettled = true))

  /** Reports whether the answers, or their failures, are shown. */
  export const isShown = () => isSettled
</script>

<div role="status">
  {#await answers}
    <p>{t('stops.reading')}</p>
  {:then [, partners, others]}
    <StopList {stops} />
    {#each others.status === 'fulfilled' ? others.value : [] as stop (stop.id)}
      <Note><strong>{t('stops.other_warrant')}</strong> · {describePlace(locateStop(stop))}</Note>
    {/each}
    {#if partners.status === 'rejected'}
      <Note>{t('stops.partners')}</Note>
    {:else if partners.value.length}
      <Note>{t('stops.call', { countries: listed(partners.value.map(country)) })}</Note>
    {/if}
  {/await}
</div>
<PostsToCall ahead />
