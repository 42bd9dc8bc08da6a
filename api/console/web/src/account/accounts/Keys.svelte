<!-- The keys with which programs use the API. -->
<script lang="ts">
  import { answer, api, Ask, day, Input, type Reading, type Schemas, Secret, Sending, session, Shown, t, Table, Tag } from '../../office/kit'
  import { once } from '../../office/once.svelte'
  import { listRoles } from './list'
  import Post from './Post.svelte'
  import Service from './Service.svelte'

  let { keys, changed }: { keys: Reading<Schemas['KeyList']>; changed: (warnings?: Schemas['OfficeWarning'][]) => void } = $props()
  const sending = new Sending()
  const heads = $derived([t('key.label'), t('role'), t('column.status'), t('account.since'), t('key.until'), t('actions')])
  const blank = { label: '', role: 'officer', post: '', authority: '', expires: '' }
  let typed = $state({ ...blank })
  let adding = $state(false)
  let revoking = $state.raw<Schemas['APIKey'] | null>(null)

  async function add() {
    const body = {
      label: typed.label.trim(), role: typed.role as Schemas['Role'], post: typed.post.trim() || undefined,
      authority: typed.authority.trim() || undefined, expires_at: typed.expires ? `${typed.expires}T23:59:59Z` : undefined,
    }
    const got = await sending.run(body, (key, signal) =>
      answer(api.POST('/v1/keys', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (!got) return false
    // Absent when the first answer was lost: that key is revoked, and another one made.
    once.key = got.secret ?? t('key.lost')
    changed(got.office_warnings)
    return true
  }
  async function revoke() {
    const params = { path: { key: revoking!.id } }
    const got = await sending.run(params, (_, signal) => answer(api.DELETE('/v1/keys/{key}', { params, signal })).then(() => true))
    if (got) changed()
    return !!got
  }
</script>

<div class="top">
  <p class="hint">{t('keys.help')}</p>
  <button type="button" class="main" onclick={() => (adding = true)}>{t('key.add')}</button>
</div>
<Shown of={keys}>
  <Table label={t('keys.title')} {heads} rows={keys.value?.items ?? []} key={(k) => k.id} none={t('keys.none')}>
    {#snippet row(k)}
      <th scope="row">{k.label}{#if k.authority}<span class="note"><bdi>{k.authority}</bdi></span>{/if}</th>
      <td>{t(`role.${k.role}`)}{#if k.post}<span class="note"><bdi>{k.post}</bdi></span>{/if}</td>
      <td>
        {#if k.unconfirmed}<Tag tone="warn">{t('account.unconfirmed')}</Tag>
        {:else if !k.revoked && k.expires_at && Date.parse(k.expires_at) <= session.nodeNow}<Tag tone="plain">{t('key.expired')}</Tag>
        {:else}<Tag tone={k.revoked ? 'plain' : 'good'}>{t(k.revoked ? 'revoked' : 'account.active')}</Tag>{/if}
        {#if k.maker_gone}<Tag tone="warn">{t('key.maker_gone')}</Tag>
        {:else if k.outlives_maker}<span class="note">{t('key.outlives')}</span>{/if}
        {#if k.service_flagged}<Tag tone="warn">{t('offices.flagged')}</Tag>{/if}
      </td>
      <td>{day(k.created_at)} {#if k.made_by_name}<span class="note">{t('key.maker', { name: k.made_by_name })}</span>{/if}</td>
      <td>{k.expires_at ? day(k.expires_at) : '–'}</td>
      <td class="act">
        {#if !k.revoked}
          <button class="quiet" aria-label={t('key.revoke.of', { label: k.label })}
            onclick={() => (revoking = k)}>{t('revoke')}</button>
        {/if}
      </td>
    {/snippet}
  </Table>
</Shown>
{#if adding}
  <Ask title={t('key.add')} go={t('key.add.go')} {sending} submit={add} close={() => ([adding, typed] = [false, { ...blank }])}>
    <Input label={t('key.label')} at="/label" bind:value={typed.label} maxlength={100} hint={t('key.label.hint')} />
    <Input label={t('role')} at="/role" bind:value={typed.role} options={[...listRoles(), ['node', t('role.node')]]} />
    <Post label={t('account.post')} bind:value={typed.post} />
    <Service bind:value={typed.authority} />
    <Input label={t('key.until')} at="/expires_at" type="date" bind:value={typed.expires} hint={t('key.until.hint')} />
  </Ask>
{:else if revoking}
  <Ask title={t('key.revoke.of', { label: revoking.label })} go={t('revoke')} {sending} submit={revoke} close={() => (revoking = null)}>
    <p>{t('key.revoke.help')}</p>
  </Ask>
{:else if once.key}<Secret title={t('key.secret')} help={t('key.secret.help')} secret={once.key} close={() => (once.key = '')} />{/if}
