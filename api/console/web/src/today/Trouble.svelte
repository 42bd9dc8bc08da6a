<!-- Says in the header of every page how many machines and partners are in trouble, and keeps the navigation's numbers true. -->
<script lang="ts">
  import { TriangleAlert } from 'lucide'
  import { onMount } from 'svelte'
  import { isOutOfSight } from '../office/read.svelte'
  import { t } from '../office/words'
  import { listed, route, Tag, to } from '../shell/kit'
  import { troubles } from '../shell/troubles.svelte'
  import { isTroubled, listEdgePosts, listPartners, listServers } from './units'
  import { cluster, readCountry } from './watch.svelte'

  const refreshEvery = 30_000
  const found = $derived.by(() => {
    const status = cluster.value?.data
    if (!status) return []
    return [status.home ? [] : listServers(status), listEdgePosts({ status }), listPartners(status)].map((all) => all.filter(isTroubled))
  })
  const parts = $derived((['servers', 'posts', 'partners'] as const).flatMap((kind, i) =>
    found[i]?.length ? t(`trouble.${kind}`, { n: found[i].length }) : []))

  $effect(() => {
    const [servers = [], posts = [], partners = []] = found
    Object.assign(troubles, { nodes: servers.length + posts.length, partners: partners.length })
    return () => Object.assign(troubles, { nodes: 0, partners: 0 })
  })
  onMount(() => {
    // Today reads the country itself, and more often.
    const look = () => isOutOfSight() || route.screen?.at === 'today' || void readCountry(false)
    look()
    const timer = setInterval(look, refreshEvery)
    return () => clearInterval(timer)
  })
</script>

{#if parts.length}
  {const text = $derived(t('trouble.all', { what: listed(parts) }))}
  <a href={to('today')} aria-label={text}>
    <Tag tone={found.flat().some((unit) => unit.tone === 'danger') ? 'danger' : 'warn'} icon={TriangleAlert}>{text}</Tag>
  </a>
{/if}

<style>
  a { order: 1; display: grid; place-items: center; flex: none; min-width: 44px; min-height: 44px; text-decoration: none; }
  @media (max-width: 59.99rem) { a :global(.mark span) { display: none; } }
</style>
