<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import { t } from '../office/words'
  import { describeProblems } from './problems'

  // The edge posts that are in trouble, each with its phone number and what to do.
  let { posts = [] }: { posts?: Schemas['EdgePost'][] } = $props()
</script>

{#each posts as post (post.name)}
  <div class="problem" role="group" aria-label={post.name}>
    <strong><span aria-hidden="true">▲</span> {post.name}</strong> · {post.phone ?? t('tocall.no_phone')}
    {#if post.asked_at}· {t('tocall.contact', { at: moment(post.asked_at) })}{/if}
    <ul>{#each describeProblems(post) as { text, note } (text)}<li><strong>{text}.</strong> {note}</li>{/each}</ul>
  </div>
{/each}
