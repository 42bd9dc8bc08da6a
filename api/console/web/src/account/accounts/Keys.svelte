<!-- The keys with which programs use the API. -->
<script lang="ts">
  import { Act, answer, api, day, Input, type Reading, type Schemas, Secret, session, Shown, t, Table, Tag } from '../../office/kit'
  import { once } from '../../office/once.svelte'
  import { listRoles } from './list'
  import Post from './Post.svelte'
  import Service from './Service.svelte'

  let { keys, changed }: { keys: Reading<Schemas['KeyList']>; changed: (warnings?: Schemas['OfficeWarning'][]) => void } = $props()
  const heads = $derived([t('zone.name'), t('role'), t('column.status'), t('account.since'), t('key.until'), t('actions')])
  const blank = { label: '', role: 'officer', post: '', authority: '', expires: '' }
  let typed = $state({ ...blank })
  const body = $derived({
    label: typed.label.trim(), role: typed.role as Schemas['Role'], post: typed.post.trim() || undefined,
    authority: typed.authority.trim() || undefined, expires_at: typed.expires ? `${typed.expires}T23:59:59Z` : undefined,
  })

  function showSecret({ secret, office_warnings }: { secret?: string; office_warnings?: Schemas['OfficeWarning'][] }) {
    // Absent when the first answer was lost: that key is revoked, and another one made.
    once.key = secret ?? t('key.lost')
    changed(office_warnings)
  }
</script>

<div class="top">
  <p class="hint">{t('keys.help')}</p>
  <Act look="main" label={t('key.add')} go={t('key.add.go')} {body} prepare={() => (typed = { ...blank })} done={showSecret}
    send={({ header, signal }) => answer(api.POST('/v1/keys', { params: { header }, body, signal }))}>
    <Input label={t('zone.name')} at="/label" bind:value={typed.label} maxlength={100} hint={t('key.label.hint')} />
    <Input label={t('role')} at="/role" bind:value={typed.role} options={[...listRoles(), ['node', t('role.node')]]} />
    <Post label={t('post')} bind:value={typed.post} />
    <Service bind:value={typed.authority} />
    <Input label={t('key.until')} at="/expires_at" type="date" bind:value={typed.expires} hint={t('key.until.hint')} />
  </Act>
</div>
<Shown of={keys}>
  <Table label={t('keys.title')} {heads} rows={keys.value?.items ?? []} key={(k) => k.id} none={t('keys.none')}>
    {#snippet row(k)}
      <th scope="row">{k.label}{#if k.authority}<span class="note"><bdi>{k.authority}</bdi></span>{/if}</th>
      <td>{t(`role.${k.role}`)}{#if k.post}<span class="note"><bdi>{k.post}</bdi></span>{/if}</td>
      <td>
        {#if k.unconfirmed}<Tag tone="warn">{t('account.unconfirmed')}</Tag>
        {:else if !k.revoked && k.expires_at && Date.parse(k.expires_at) <= session.nodeNow}<Tag tone="plain">{t('status.expired')}</Tag>
        {:else}<Tag tone={k.revoked ? 'plain' : 'good'}>{t(k.revoked ? 'revoked' : 'account.active')}</Tag>{/if}
        {#if k.maker_gone}<Tag tone="warn">{t('key.maker_gone')}</Tag>
        {:else if k.outlives_maker}<span class="note">{t('key.outlives')}</span>{/if}
        {#if k.service_flagged}<Tag tone="warn">{t('offices.flagged')}</Tag>{/if}
      </td>
      <td>{day(k.created_at)} {#if k.made_by_name}<span class="note">{t('key.maker', { name: k.made_by_name })}</span>{/if}</td>
      <td>{k.expires_at ? day(k.expires_at) : '–'}</td>
      <td class="act">
        {#if !k.revoked}
          <Act look="quiet" label={t('revoke')} title={t('key.revoke.of', { label: k.label })} help={t('key.revoke.help')}
            send={({ signal }) => answer(api.DELETE('/v1/keys/{key}', { params: { path: { key: k.id } }, signal }))}
            done={() => changed()} />
        {/if}
      </td>
    {/snippet}
  </Table>
</Shown>
{#if once.key}<Secret title={t('key.secret')} help={t('key.secret.help')} secret={once.key} close={() => (once.key = '')} />{/if}
