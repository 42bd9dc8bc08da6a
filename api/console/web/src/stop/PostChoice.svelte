<script lang="ts">
  import { session } from '../account/session.svelte'
  import { postFilter } from './postfilter.svelte'
  import { queue } from './queue.svelte'
  import { findGroup } from './triage'
  import { t } from './words'

  // Narrows the queue to one post, and says what that hides.
  const records = $derived(queue.cards)
  const choices = $derived(postFilter.listChoices([session.me?.post, ...records.map((a) => a.post)]))
  const hidden = $derived(records.filter((a) => !postFilter.admits(a)).map(findGroup).filter((group) => group !== 'decided'))
  const releases = $derived(hidden.filter((group) => group === 'release').length)
  const calls = $derived(hidden.filter((group) => group === 'call_owner').length)
</script>

{#if choices.length > 1 || postFilter.post}
  <div class="post-choice">
    <label for="queue-post">{t('post')}</label>
    <select id="queue-post" bind:value={() => postFilter.post, (post) => postFilter.choosePost(post)}>
      <option value="">{t('post.all')}</option>
      {#each choices as post (post)}<option value={post}>{post}</option>{/each}
    </select>
    {#if postFilter.post}
      <p class={hidden.length ? 'problem' : 'hint'} role="status">
        {t('queue.post.hidden', { n: hidden.length })}
        {#if releases}<span class="mark">{t('queue.releases', { n: releases })}</span>{/if}
        {#if calls}<span class="mark">{t('queue.group.call_owner', { n: calls })}</span>{/if}
      </p>
    {/if}
  </div>
{/if}

<style>
  .post-choice { display: flex; flex-wrap: wrap; align-items: center; gap: .3rem .6rem; margin-top: var(--gap); }
  select { flex: 1; width: auto; min-width: 0; max-width: 18rem; min-height: 44px; }
  p { flex: 1 1 18rem; margin: 0; }
</style>
