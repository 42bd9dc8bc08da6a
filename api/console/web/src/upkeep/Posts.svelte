<!-- The edge posts, those in trouble first, or the one that has the name. -->
<script lang="ts">
  import { RadioTower } from 'lucide'
  import { answer, api, Card, Empty, join, moment, Reading, Row, Secret, Shown, t } from '../office/kit'
  import { once } from '../office/once.svelte'
  import Invite from './Invite.svelte'
  import Post from './Post.svelte'
  import { describeContact, judgePost, toPost } from './posts'
  import { describeProblems } from './problems'
  import { keepFresh } from './state'

  let { name, tab, changed }: { name?: string; tab?: string; changed: () => Promise<void> } = $props()
  const posts = new Reading((consistency) => answer(api.GET('/v1/edge-posts', { params: { query: { consistency } } })))
  keepFresh(posts, 10_000)
  const refresh = async () => void (await Promise.all([posts.look(), changed()]))
</script>

<Shown of={posts}>
  {#snippet children({ items })}
    {#if name}
      {#key name}<Post machines={items.filter((post) => post.name === name)} {tab} changed={refresh} />{/key}
    {:else}
      <Card title={t('posts.slow')}>
        {#snippet aside()}<Invite changed={refresh} />{/snippet}
        {#if !items.length}<Empty icon={RadioTower}><p>{t('posts.none')}</p></Empty>{/if}
        <ul class="rows halves">
          <!-- A removed machine may have the name of its successor. -->
          {#each items as post (post.name + post.added_at)}
            {const { tone, state } = $derived(judgePost(post))}
            {const note = $derived(join(describeProblems(post)[0]?.text, describeContact(post.asked_at), tone === 'danger' && post.phone))}
            <Row title={join(post.name, state)} {tone} {note} href={toPost(post.name)} />
          {/each}
        </ul>
      </Card>
    {/if}
  {/snippet}
</Shown>
{#if once.invitation}
  <Secret title={t('post.word', { name: once.invitation.name })}
    help="{t('post.word.help', { at: moment(once.invitation.ends_at) })} {t('successor.host')}"
    secret="vigie-run --start join --feed {once.invitation.code ?? `${once.invitation.invitation} --no-key --host HOST`}"
    close={() => (once.invitation = null)} />
{/if}
