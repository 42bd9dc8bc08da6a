<script lang="ts">
  import { country, Head, t, to } from '../../office/kit'
  import PostsToCall from '../../person/ending/PostsToCall.svelte'
  import Timeline from '../../person/Timeline.svelte'
  import { readCase } from '../../person/wanted.svelte'
  import Documents from './Documents.svelte'

  let { id }: { id: string } = $props()
  const story = $derived(readCase(id))
  const report = $derived(story.value?.warrants[0]?.document)
  $effect(() => {
    if (id) void story.look()
  })
</script>

<main id="content" class="wide office">
  <PostsToCall />
  {#if id}
    {const numbers = $derived([report?.number, report?.number_to].filter(Boolean).join('–'))}
    <Head title={t('lead.title.document')} note={numbers && `${numbers}, ${country(report?.issuer ?? '')}`}
      back={[to('documents'), t('documents.title')]} />
    <Timeline {story} />
  {:else}<Documents />{/if}
</main>
