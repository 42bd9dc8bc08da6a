<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { once } from '../../office/once.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import Secret from '../../office/parts/Secret.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { day, t } from '../../office/words'
  import OfficeWarnings from './OfficeWarnings.svelte'
  import Post from './Post.svelte'
  import Service from './Service.svelte'

  let { changed }: { changed: () => unknown } = $props()
  let warnings = $state.raw<Schemas['OfficeWarning'][]>([])
  const keys = new Reading<Schemas['KeyList']>((consistency) => answer(api.GET('/v1/keys', { params: { query: { consistency } } })))
  const sending = new Sending()
  let adding = $state(false)
  let revoking = $state.raw<Schemas['APIKey'] | null>(null)
  /** The working keys whose maker has just lost access. */
  let left = $state.raw<Schemas['APIKey'][]>([])
  let label = $state('')
  let role = $state('officer')
  let post = $state('')
  let authority = $state('')
  let expires = $state('')
  onMount(() => keys.look())
  const roles = (['officer', 'supervisor', 'administrator', 'keeper', 'auditor', 'node'] as const)
    .map((r) => [r, t(`role.${r}`)] as const)

  async function add() {
    const body = {
      label: label.trim(), role: role as Schemas['Role'], ...(post.trim() && { post: post.trim() }),
      ...(authority.trim() && { authority: authority.trim() }), ...(expires && { expires_at: `${expires}T23:59:59Z` }),
    }
    const got = await sending.run(body, (key, signal) => answer(api.POST('/v1/keys', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (!got) return false
    // Absent when the first answer was lost: that key is revoked, and another one made.
    once.key = got.secret ?? t('key.lost')
    label = ''
    refresh(got.office_warnings)
    return true
  }
  function refresh(newWarnings: Schemas['OfficeWarning'][] = []) {
    warnings = newWarnings
    changed()
    void keys.look()
  }
  export function showLeft(made: Schemas['APIKey'][] = []) {
    left = made
    void keys.look()
  }
  async function revoke() {
    const key = revoking!.id
    const got = await sending.run(key, async (_, signal) => (await answer(api.DELETE('/v1/keys/{key}', { params: { path: { key } }, signal }))) ?? true)
    if (!got) return false
    refresh()
    // If this fails, the list still marks each such key.
    const made = await answer(api.GET('/v1/keys', { params: { query: { made_by: key } } })).catch(() => null)
    left = made?.items ?? []
    return true
  }
</script>

<header class="top">
  <h2>{t('keys.title')}</h2>
  <button type="button" onclick={() => (adding = true)}>{t('key.add')}</button>
</header>
<p>{t('keys.help')}</p>
<OfficeWarnings {warnings} />
{#if left.length}
  <p class="problem" role="alert" {@attach (node) => node.scrollIntoView({ block: 'center' })}>
    ▲ {t('keys.left', { labels: left.map((k) => k.label).join(', ') })}
  </p>
{/if}
<Shown of={keys}>
  {#snippet children(l)}
    <Table label={t('keys.title')} heads={[t('key.label'), t('account.role'), t('entry.status'), t('account.since'), t('key.until'), t('actions')]} rows={l.items} key={(k) => k.id} none={t('keys.none')}>
      {#snippet row(k)}
        <th scope="row">{k.label}{#if k.authority}<span class="note"><bdi>{k.authority}</bdi></span>{/if}</th>
        <td>{t(`role.${k.role}`)}{#if k.post}<span class="note"><bdi>{k.post}</bdi></span>{/if}</td>
        <td>
          <span class="tag" class:active={!k.revoked} class:withdrawn={k.revoked}>{t(k.revoked ? 'key.revoked' : 'account.active')}</span>
          {#if k.maker_gone}<span class="tag suspended">{t('key.maker_gone')}</span>
          {:else if k.outlives_maker}<span class="note">{t('key.outlives')}</span>{/if}
          {#if k.service_flagged}<span class="tag suspended">{t('offices.flagged')}</span>{/if}
        </td>
        <td>
          {day(k.created_at)}
          {#if k.made_by_name}<span class="note">{t('key.maker', { name: k.made_by_name })}</span>{/if}
        </td>
        <td>{k.expires_at ? day(k.expires_at) : '–'}</td>
        <td class="act">{#if !k.revoked}<button type="button" class="quiet" aria-label={t('key.revoke.of', { label: k.label })} onclick={() => (revoking = k)}>{t('key.revoke')}</button>{/if}</td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
{#if adding}
  <Ask title={t('key.add')} go={t('key.add.go')} {sending} submit={add} close={() => (adding = false)}>
    <Input label={t('key.label')} at="/label" bind:value={label} maxlength={100} hint={t('key.label.hint')} />
    <Input label={t('account.role')} at="/role" bind:value={role} options={roles} />
    <Post label={t('account.post')} bind:value={post} />
    <Service bind:value={authority} />
    <Input label={t('key.until')} at="/expires_at" type="date" bind:value={expires} hint={t('key.until.hint')} />
  </Ask>
{:else if revoking}
  <Ask title={t('key.revoke.of', { label: revoking.label })} go={t('key.revoke')} {sending} submit={revoke} close={() => (revoking = null)}><p>{t('key.revoke.help')}</p></Ask>
{:else if once.key}
  <Secret title={t('key.secret')} help={t('key.secret.help')} secret={once.key} close={() => (once.key = '')} />
{/if}
