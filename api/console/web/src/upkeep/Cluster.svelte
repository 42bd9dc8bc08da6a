<!-- The country's machines, or one edge post. The tasks after a theft or a restore stand first. -->
<script lang="ts">
  import { t as common } from '../lib/words.svelte'
  import { answer, api, begin, Head, join, PageTabs, Reading, type Schemas, session, Shown, t, to } from '../office/kit'
  import Backup from './Backup.svelte'
  import Faces from './Faces.svelte'
  import Home from './Home.svelte'
  import Posts from './Posts.svelte'
  import PostsSeen from './PostsSeen.svelte'
  import Servers from './Servers.svelte'
  import { keepFresh } from './state'
  import Tasks from './Tasks.svelte'

  let { id }: { id: string } = $props()
  const cluster = new Reading(() => answer(api.GET('/v1/cluster')))
  keepFresh(cluster, 5_000)
  const changed = () => cluster.look()
  const [asked = '', postName, postTab] = $derived(id.split('/'))
  const name = $derived(asked === 'post' ? postName : undefined)
  const troubled = $derived(cluster.value?.edge_posts?.troubled.length)
  const tabs: [string, string][] = $derived([
    ['', t('audit.kind.cluster')], ['posts', join(t('posts.title'), troubled && t('stat.troubled', { n: troubled }))],
    ['backup', t('backup.title')], ['faces', t('photo.heads')],
  ])
  $effect(() => void (name && begin()))
</script>

{#snippet posts(status: Schemas['ClusterStatus'])}
  {const { home } = $derived(status)}
  {#if home && (!name || name === home.post)}<Home {home} />
  {:else if session.may('cluster.manage') && !home}<Posts {name} tab={postTab} {changed} />
  {:else}<PostsSeen {name} {status} />{/if}
{/snippet}

<main id="content" class="wide office">
  <Head title={name || common('nav.nodes')} back={name ? [to('nodes', 'posts'), t('posts.title')] : undefined} />
  <Shown of={cluster}>
    {#snippet children(status)}
      <Tasks {status} {name} {changed} />
      {#if name}
        {@render posts(status)}
      {:else}
        <PageTabs label={common('nav.nodes')} {tabs} {asked} address={(tab) => to('nodes', tab)}>
          {#snippet children(tab)}
            {#if tab === 'posts'}{@render posts(status)}
            {:else if tab === 'backup'}<Backup {status} />
            {:else if tab === 'faces'}<Faces {status} {changed} />
            {:else}<Servers {status} {changed} isStale={!!cluster.problem} />{/if}
          {/snippet}
        </PageTabs>
      {/if}
    {/snippet}
  </Shown>
</main>
