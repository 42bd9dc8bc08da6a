<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../api'
  import { moment } from '../../words.svelte'
  import { once } from '../once.svelte'
  import Ask from '../parts/Ask.svelte'
  import Input from '../parts/Input.svelte'
  import Secret from '../parts/Secret.svelte'
  import Shown from '../parts/Shown.svelte'
  import Table from '../parts/Table.svelte'
  import { Reading } from '../read.svelte'
  import { Sending } from '../send.svelte'
  import { number, t } from '../words'
  import PostAccounts from './PostAccounts.svelte'
  import Stolen from './Stolen.svelte'

  /** Posts on a link too poor for a node: they follow the cluster's signed feed. */
  const posts = new Reading<Schemas['EdgePostList']>((consistency) => answer(api.GET('/v1/edge-posts', { params: { query: { consistency } } })))
  const sending = new Sending()
  let inviting = $state(false)
  let removing = $state('')
  let name = $state('')
  let addresses = $state('')
  onMount(() => posts.look())

  async function invite() {
    const body = { name: name.trim().toLowerCase(), addresses: addresses.split(/[\s,;]+/).filter(Boolean) }
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/edge-posts', { body, signal })))
    if (!got) return false
    once.invitation = got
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
    <Table label={t('posts.title')} heads={[t('account.post'), t('entry.status'), t('post.behind'), t('partner.asked'), t('actions')]} rows={l.items} key={(p) => p.name} none={t('posts.none')}>
      {#snippet row(p)}
        <th scope="row">{p.name}</th>
        <td>
          <span class="tag" class:active={p.state === 'joined'} class:draft={p.state === 'invited'}>{t(`post.${p.state}`)}</span>
          {#if p.clock_in_doubt}<span class="note">▲ {t('post.clock')}</span>{/if}
          {#if p.lacks_keys}<span class="note">▲ {t('post.keys')}</span>{/if}
          {#if p.late_findings}<span class="note">▲ {t('post.late', { n: p.late_findings })}</span>{/if}
        </td>
        <td>{p.state === 'joined' && !p.in_quarantine ? number(p.size - p.verified_size) : '–'}</td>
        <td>{p.asked_at ? moment(p.asked_at) : '–'}</td>
        <td class="act">
          {#if p.state !== 'removed'}
            <button type="button" class="quiet" aria-label={t('node.remove.of', { name: p.name })} onclick={() => (removing = p.name)}>
              {t('node.remove')}
            </button>
          {/if}
          <Stolen name={p.name} machine={p.name} kind="post" changed={() => posts.look()} />
        </td>
      {/snippet}
    </Table>
    {#each l.items.filter((p) => p.state === 'joined') as post (post.name)}<PostAccounts {post} changed={() => posts.look()} />{/each}
  {/snippet}
</Shown>
{#if inviting}
  <Ask title={t('post.add')} go={t('post.invite')} {sending} submit={invite} close={() => (inviting = false)}>
    <Input label={t('post.name')} at="/name" bind:value={name} maxlength={64} spellcheck="false" hint={t('post.name.hint')} />
    <Input label={t('country.addresses')} at="/addresses" rows={2} bind:value={addresses} hint={t('country.addresses.hint')} />
  </Ask>
{:else if removing}
  <Ask title={t('node.remove.of', { name: removing })} go={t('node.remove')} {sending} submit={remove} close={() => (removing = '')}><p>{t('post.remove.help')}</p></Ask>
{:else if once.invitation}
  <Secret title={t('post.word', { name: once.invitation.name })} help={t('post.word.help', { at: moment(once.invitation.ends_at) })} secret="vigie join --feed {once.invitation.invitation}" close={() => (once.invitation = null)} />
{/if}
