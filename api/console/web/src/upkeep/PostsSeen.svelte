<!-- What a role that does not manage the posts is told of them, or of the one that has the name. -->
<script lang="ts">
  import { advice, answer, api, Card, join, Row, type Schemas, session, Shown, startReading, t } from '../office/kit'
  import { findTone, listTasksOf } from '../today/country'
  import { describeContact, toPost } from './posts'

  let { name, status }: { name?: string; status: Schemas['ClusterStatus'] } = $props()
  const findTask = (post: { name: string }) => listTasksOf(status, 'post', post.name)[0]

  /** The day's counts name every post, and the posts to call only those that are behind. */
  async function readPosts(): Promise<{ name: string; at?: string; phone?: string }[]> {
    if (session.may('statistics.exact')) {
      const gaps = (await answer(api.GET('/v1/today'))).missing.filter((gap) => gap.reason === 'edge_post')
      return gaps.map((gap) => ({ name: gap.name, at: gap.heard_at }))
    }
    if (!session.may('entries.write')) return []
    const behind = (await answer(api.GET('/v1/posts-to-call'))).items.filter((post) => !post.partner)
    return behind.map((post) => ({ ...post, at: post.asked_at }))
  }
  const posts = startReading(async () => (await readPosts()).sort((a, b) => Number(!findTask(a)) - Number(!findTask(b))))
</script>

<Card title={t(name ? 'column.status' : 'posts.slow')}>
  <p>{t('posts.restricted')}</p>
  <Shown of={posts}>
    {#snippet children(all)}
      <ul class="rows halves">
        {#each all.filter((post) => !name || post.name === name) as post (post.name)}
          {const task = $derived(findTask(post))}
          <Row title={task ? advice(task.title) : post.name} tone={task ? findTone(task) : 'plain'}
            note={join(describeContact(post.at) ?? t('fleet.unknown'), post.phone)} href={name ? undefined : toPost(post.name)} />
        {/each}
      </ul>
    {/snippet}
  </Shown>
</Card>
