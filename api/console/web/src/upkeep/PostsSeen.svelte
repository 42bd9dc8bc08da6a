<!-- What a role that does not manage the posts is told of them, or of the one that has the name. -->
<script lang="ts">
  import { answer, api, Card, join, Row, session, Shown, startReading, t } from '../office/kit'
  import { describeContact, toPost } from './posts'

  let { name }: { name?: string } = $props()

  /** The day's counts name every post, and the posts to call only those that are behind. */
  async function readPosts(): Promise<{ name: string; problem?: 'silent' | 'lacks_withdrawal'; at?: string; phone?: string }[]> {
    if (session.may('statistics.exact')) {
      const gaps = (await answer(api.GET('/v1/today'))).missing.filter((gap) => gap.reason === 'edge_post')
      return gaps.map((gap) => ({ name: gap.name, at: gap.heard_at, problem: gap.verdicts && gap.heard_at ? 'silent' : undefined }))
    }
    if (!session.may('entries.write')) return []
    const behind = (await answer(api.GET('/v1/posts-to-call'))).items.filter((post) => !post.partner)
    return behind.map((post) => ({ ...post, at: post.asked_at, problem: post.lacks ? 'lacks_withdrawal' : 'silent' }))
  }
  const posts = startReading(async () => (await readPosts()).sort((a, b) => Number(!a.problem) - Number(!b.problem)))
</script>

<Card title={t(name ? 'column.status' : 'posts.slow')}>
  <p>{t('posts.restricted')}</p>
  <Shown of={posts}>
    {#snippet children(all)}
      <ul class="rows halves">
        {#each all.filter((post) => !name || post.name === name) as post (post.name)}
          <Row title={post.problem ? t(`fleet.${post.problem}`, { name: post.name }) : post.name} tone={post.problem ? 'warn' : 'plain'}
            note={join(describeContact(post.at) ?? t('fleet.unknown'), post.phone)} href={name ? undefined : toPost(post.name)} />
        {/each}
      </ul>
    {/snippet}
  </Shown>
</Card>
