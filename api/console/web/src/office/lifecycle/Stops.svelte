<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../../session.svelte'
  import { country, listed } from '../../words.svelte'
  import PostsToCall from '../parts/PostsToCall.svelte'
  import { describeCall, describePlace, listPartnersToCall, readStops } from './stops'
  import { t } from './words'

  // Who waits or is held on an entry that is about to end, and which partners must be phoned.
  let { id }: { id: string } = $props()
  const answers = untrack(() => Promise.allSettled([readStops(id), listPartnersToCall(id, session.may('cluster.manage'))]))
  let isSettled = false
  void answers.then(() => (isSettled = true))

  /** Reports whether the answers, or their failures, are shown. */
  export const isShown = () => isSettled
</script>

<div role="status">
  {#await answers}
    <p>{t('stops.reading')}</p>
  {:then [stops, partners]}
    {#if stops.status === 'rejected'}
      <p class="problem">▲ {t('stops.failed')}</p>
    {:else}
      {#each stops.value.items as stop (stop.id)}
        <p class="problem">
          <strong>{t(stop.held ? 'stops.held' : 'stops.waiting')}</strong> · {describePlace(stop)}
          {#if stop.measure}· {t(`measure.${stop.measure}`)}{/if}
          {#if stop.calls_owner}· {describeCall(stop)}{/if}
        </p>
      {:else}<p>{t('stops.none')}</p>{/each}
    {/if}
    {#if partners.status === 'rejected'}
      <p class="problem">▲ {t('stops.partners')}</p>
    {:else if partners.value.length}
      <p class="problem">▲ {t('stops.call', { countries: listed(partners.value.map(country)) })}</p>
    {/if}
  {/await}
</div>
<PostsToCall ahead />
