<script lang="ts">
  import { onMount, tick } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import Cost from '../office/Cost.svelte'
  import { once } from '../office/once.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import Secret from '../office/parts/Secret.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import Table from '../office/parts/Table.svelte'
  import { isOutOfSight, Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { readAddresses } from './invitation'
  import PostAccounts from './PostAccounts.svelte'
  import PostFigures from './PostFigures.svelte'
  import PostPhone from './PostPhone.svelte'
  import PostReplace from './PostReplace.svelte'
  import { describeProblems } from './problems'
  import Stolen from './Stolen.svelte'

  /** Posts on a link too poor for a node: they follow the cluster's signed feed. */
  const posts = new Reading<Schemas['EdgePostList']>((consistency) => answer(api.GET('/v1/edge-posts', { params: { query: { consistency } } })))
  const sending = new Sending()
  let inviting = $state(false)
  let removing = $state('')
  let replacing = $state.raw<Schemas['EdgePost'] | null>(null)
  let name = $state('')
  let addresses = $state('')
  let phone = $state('')
  let chosen = $state('')
  const refreshEvery = 30_000
  const figures = ['contact', 'list', 'release', 'free', 'offset', 'waiting', 'deciders'] as const
  const heads = $derived([t('account.post'), t('entry.status'), ...figures.map((figure) => t(`fleet.${figure}`))])
  /** A removed machine may have the name of its successor. */
  const identify = (post: Schemas['EdgePost']) => post.name + post.added_at
  const shown = $derived(posts.value?.items.filter((post) => identify(post) === chosen) ?? [])
  // The choice stays when the order of the posts changes, so that a click never lands on another post's account.
  $effect(() => {
    const first = posts.value?.items[0]
    if (first && !shown.length) chosen = identify(first)
  })
  onMount(() => {
    void posts.look()
    const timer = setInterval(() => isOutOfSight() || posts.busy || void posts.look(), refreshEvery)
    return () => clearInterval(timer)
  })

  async function choosePost(post: Schemas['EdgePost']) {
    chosen = identify(post)
    await tick()
    document.getElementById('chosen-post')?.focus()
  }
  async function invite() {
    const body = { name: name.trim().toLowerCase(), ...readAddresses(addresses), phone: phone.trim() }
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/edge-posts', { body, signal })))
    if (!got) return false
    once.invitation = got
    phone = ''
    void posts.look()
    return true
  }
  async function remove() {
    const post = removing
    const got = await sending.run(post, async (_, signal) => (await answer(api.DELETE('/v1/edge-posts/{post}', { params: { path: { post } }, signal }))) ?? true)
    if (got) void posts.look()
    return !!got
  }
</script>

<header class="top">
  <div><h2>{t('posts.title')}</h2><p>{t('posts.help')}</p></div>
  <button type="button" onclick={() => (inviting = true)}>{t('post.add')}</button>
</header>
<Shown of={posts}>
  {#snippet children(l)}
    <Table label={t('posts.title')} {heads} rows={l.items} key={identify} none={t('posts.none')}>
      {#snippet row(p)}
        <th scope="row" class="post">
          <button type="button" class="quiet" onclick={() => choosePost(p)}>{p.name} <span class="note">{p.phone}</span></button>
        </th>
        <td>
          {#if p.condition === 'trouble'}
            <span class="tag suspended"><span aria-hidden="true">▲</span> {t('fleet.trouble')}</span>
          {:else if p.condition === 'unknown' && p.state === 'joined'}
            <span class="tag">{t('fleet.unknown')}</span>
          {:else}
            <span class="tag" class:active={p.state === 'joined'} class:draft={p.state === 'invited'}>{t(`post.${p.state}`)}</span>
          {/if}
          {#each describeProblems(p) as { text, note } (text)}
            <span class="note">{text}. {p.condition === 'trouble' ? '' : note}</span>
          {/each}
          {#if p.home_addresses === 'missing'}
            <span class="note warn">▲ {t('fleet.homes.missing', { addresses: (p.missing_addresses ?? []).join(', ') })}</span>
          {:else if p.home_addresses}
            <span class="note">{t(p.home_addresses === 'known' ? 'fleet.homes.known' : 'fleet.homes.unknown')}</span>
          {/if}
        </td>
        <PostFigures post={p} />
      {/snippet}
    </Table>
    {#each shown as p (identify(p))}
      <section class="panel" aria-labelledby="chosen-post">
        <h3 id="chosen-post" tabindex="-1">{p.name}</h3>
        <div class="does">
          {#if p.state !== 'removed'}
            <PostPhone post={p} changed={() => posts.look()} />
            <button type="button" aria-label={t('successor.of', { name: p.name })} onclick={() => (replacing = p)}>
              {t('successor.go')}
            </button>
            <button type="button" aria-label={t('node.remove.of', { name: p.name })} onclick={() => (removing = p.name)}>
              {t('node.remove')}
            </button>
          {/if}
          <!-- A theft is reported by name, which would remove the machine that has replaced this one. -->
          {#if p.state !== 'removed' || !l.items.some((post) => post.state === 'joined' && post.name === p.name)}
            <Stolen name={p.name} machine={p.name} kind="post" changed={() => posts.look()} />
          {/if}
        </div>
        {#if p.report}
          {@const models = [p.report.model, p.report.second_model].filter(Boolean).join(' + ')}
          <p class="hint">{t('fleet.uses', { name: p.name, models, calibration: p.report.calibration })}</p>
        {/if}
        {#if p.state === 'joined'}<PostAccounts post={p} changed={() => posts.look()} />{/if}
      </section>
    {/each}
  {/snippet}
</Shown>
{#if inviting}
  <Ask title={t('post.add')} go={t('post.invite')} {sending} submit={invite} close={() => (inviting = false)}>
    <Input label={t('post.name')} at="/name" bind:value={name} maxlength={64} spellcheck="false" hint={t('post.name.hint')} />
    <Input label={t('country.addresses')} at="/addresses" rows={2} bind:value={addresses} hint={t('successor.addresses')} />
    <Input label={t('fleet.phone')} at="/phone" bind:value={phone} maxlength={64} inputmode="tel" />
  </Ask>
{:else if replacing}
  <PostReplace post={replacing} close={() => (replacing = null)} />
{:else if removing}
  <Ask title={t('node.remove.of', { name: removing })} go={t('node.remove')} {sending} submit={remove} close={() => (removing = '')}>
    <Cost change={{ remove_post: removing }} />
    <p>{t('post.remove.help')}</p>
  </Ask>
{:else if once.invitation}
  <Secret title={t('post.word', { name: once.invitation.name })}
    help="{t('post.word.help', { at: moment(once.invitation.ends_at) })} {t('successor.host')}"
    secret="vigie-run --start join --no-key --host HOST --feed {once.invitation.invitation}" close={() => (once.invitation = null)} />
{/if}
