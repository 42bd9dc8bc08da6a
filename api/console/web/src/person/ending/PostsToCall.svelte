<script lang="ts">
  import type { Middleware } from 'openapi-fetch'
  import { onMount } from 'svelte'
  import { answer, api, country, isOutOfSight, moment, Note, Reading, type Schemas, session, t } from '../../office/kit'

  // Names the posts and partners that lack a withdrawal, or that of one entry. Ahead of one, it names the posts that are cut off.
  let { entry, ahead = false }: { entry?: string; ahead?: boolean } = $props()
  const confirmWithin = 2_000
  const refreshEvery = 15_000
  const posts = new Reading(readPosts)
  let hasWritten = $state(false)
  /** Each look at an entry's holders is audited, so it is repeated only when other posts are behind, or after a write. */
  let known: { behind: string; holders: Schemas['PostToCall'][] } | undefined

  async function readPosts(consistency: 'leader' | 'local'): Promise<Schemas['PostToCall'][]> {
    const query = { consistency }
    const { items } = await answer(api.GET('/v1/posts-to-call', { params: { query } }))
    const named = items.filter((post) => (ahead ? post.cut_off && !post.partner : post.lacks))
    if (!entry || !named.length) return named
    const behind = named.map((post) => post.name).join()
    if (known?.behind !== behind) {
      const list = await answer(api.GET('/v1/entries/{entry}/holders', { params: { path: { entry }, query } }))
      known = { behind, holders: list.posts ?? [] }
    }
    return known.holders
  }

  onMount(() => {
    if (!session.may('entries.write')) return
    let pending: ReturnType<typeof setTimeout> | undefined
    // Many kinds of write take a record off the list, so every write leads to a look.
    const lookAfterWrite: Middleware = {
      onResponse({ request, response }) {
        if (request.method === 'GET' || !response.ok) return
        hasWritten = true
        known = undefined
        clearTimeout(pending)
        pending = setTimeout(() => void posts.look(), confirmWithin)
      },
    }
    const timer = setInterval(() => {
      const isOpen = posts.value?.length || posts.problem
      if (isOpen && !isOutOfSight()) void posts.look()
    }, refreshEvery)
    api.use(lookAfterWrite)
    void posts.look()
    return () => {
      api.eject(lookAfterWrite)
      clearTimeout(pending)
      clearInterval(timer)
    }
  })
</script>

{#if posts.value?.length}
  <Note role="status">
    <strong>{t(ahead ? 'tocall.ahead' : entry ? 'tocall.entry' : 'tocall.any')}</strong>
    <ul>
      {#each posts.value as post (post.name)}
        <li>
          <strong>{post.partner ? `${country(post.name)}, ${post.partner}` : post.name}</strong> · {post.phone ?? t('tocall.no_phone')}
          {#if post.asked_at}· {t('tocall.contact', { at: moment(post.asked_at) })}{/if}
        </li>
      {/each}
    </ul>
  </Note>
{:else if posts.problem && (hasWritten || ahead)}
  <p class="hint">{t('tocall.unknown')}</p>
{/if}
