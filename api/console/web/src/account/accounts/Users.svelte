<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import Cost from '../../office/Cost.svelte'
  import {
    Act, advice, answer, api, DataTable, day, Input, Reading, type Schemas, Secret, session, Shown, t, Tag, to,
  } from '../../office/kit'
  import { once } from '../../office/once.svelte'
  import ActOnEach from '../../office/table/ActOnEach.svelte'
  import { staff } from '../staff/staff.svelte'
  import { findStanding, listRoles, patchUser, place, selectPage } from './list'
  import OfficeWarnings from './OfficeWarnings.svelte'
  import User from './User.svelte'

  let { changed }: { changed: (warnings?: Schemas['OfficeWarning'][]) => void } = $props()
  const users = new Reading<Schemas['UserList']>((consistency) => answer(api.GET('/v1/users', { params: { query: { consistency } } })))
  let editing = $state.raw<Schemas['User'] | 'new' | null>(null)
  let lifting = $state.raw<Schemas['User'] | null>(null)
  /** Where somebody who is disabled can still sign in. */
  const openDoors = $derived((users.value?.items ?? []).filter((u) => u.disabled).flatMap((u) => u.post_warnings ?? [])
    .filter(({ code }) => code === 'still_open' || code === 'namesake'))
  /** A linked post hears of a change within this time, in milliseconds. */
  const postDelay = 3000
  onMount(() => readUsers(true))

  function readUsers(awaitsPosts: boolean) {
    void users.look()
    if (awaitsPosts) setTimeout(() => users.look(), postDelay)
  }
  function done({ user, office_warnings: warnings }: Schemas['UserWritten'], password?: string) {
    if (password) once.password = { login: user.login, password }
    changed(warnings)
    readUsers(!!user.post_warnings)
  }
  function offerLift(user: Schemas['User']) {
    lifting = user
    editing = null
  }
  let table = $state<{ refresh: () => Promise<void> }>()
  $effect(() => {
    if (users.value) untrack(() => void table?.refresh())
  })
  const standings = ['active', 'new', 'disabled'] as const
  const columns = $derived([
    { head: t('signin.login'), sort: 'login' },
    { head: t('role'), sort: 'role' },
    { head: t('post'), sort: 'post' },
    { head: t('column.status') },
    { head: t('account.since'), sort: 'created_at' },
    { head: t('actions') },
  ])
  const nameSelectable = (u: Schemas['User']): string | undefined =>
    u.disabled || u.id === session.me?.id ? undefined : u.login + (u.full_name ? ` (${u.full_name})` : '')
  let isDisabling = $state(false)

  const disable = ({ id }: Schemas['User'], _: string, key: string, signal: AbortSignal) => patchUser(id, { disabled: true }, key, signal)

  function endDisabling(): void {
    isDisabling = false
    changed()
    readUsers(true)
  }
</script>

<div class="top">
  <div><OfficeWarnings warnings={openDoors} /></div>
  <div class="does">
    <a class="button" href={to('accounts', 'staff')}>{t(staff.slips.length ? 'staff.print' : 'staff.import')}</a>
    <button type="button" class="main" onclick={() => (editing = 'new')}>{t('account.add')}</button>
  </div>
</div>
<Shown of={users}>
  {#snippet children(l)}
    <DataTable bind:this={table} {place} {columns} {nameSelectable} load={async (query) => selectPage(l.items, query)}
      label={t('accounts.title')} searchLabel={t('accounts.words')} none={t('accounts.none')} usualSort="login">
      {#snippet filters()}
        <Input label={t('role')} at="/role" bind:value={place.filters.role} options={[['', t('all')], ...listRoles()]} />
        <Input label={t('column.status')} at="/standing" bind:value={place.filters.standing}
          options={[['', t('all')], ...standings.map((standing) => [standing, t(`account.${standing}`)] as const)]} />
      {/snippet}
      {#snippet actions()}<button type="button" onclick={() => (isDisabling = true)}>{t('accounts.disable')}</button>{/snippet}
      {#snippet row(u)}
        <th scope="row">
          {u.login}
          {#if u.full_name}<span class="note"><bdi>{u.full_name}</bdi></span>{/if}
          {#if u.id === session.me?.id}<span class="note">{t('account.you')}</span>{/if}
        </th>
        <td>{t(`role.${u.role}`)}</td>
        <td>
          {u.post || '–'}{#if u.authority}<span class="note"><bdi>{u.authority}</bdi></span>{/if}
          {#if u.edge_post && !u.disabled}<span class="note">{t('staff.at', { post: u.edge_post })}</span>{/if}
          {#if u.from_home}<span class="note">{t('edge.staff')}</span>{/if}
        </td>
        <td>
          {#if u.unconfirmed}<Tag tone="warn">{t('account.unconfirmed')}</Tag>
          {:else}<Tag tone={u.disabled ? 'plain' : u.must_change ? 'calm' : 'good'}>{t(`account.${findStanding(u)}`)}</Tag>{/if}
          {#if u.service_flagged}<Tag tone="warn">{t('offices.flagged')}</Tag>{/if}
          {#if u.stopped}<Tag tone="warn">{t('account.stopped')}</Tag>
          {:else if u.stop_lifted_at}<span class="note">{t('account.lifted', { day: day(u.stop_lifted_at) })}</span>{/if}
          {#each u.post_warnings ?? [] as warning, i (i)}<span class="note">{advice(warning.advice)}</span>{/each}
        </td>
        <td>
          {day(u.created_at)}
          <span class="note">{u.last_sign_in_at ? t('account.seen', { day: day(u.last_sign_in_at) }) : t('account.unseen')}</span>
        </td>
        <td class="act">
          {#if u.unconfirmed}
            <Act label={t('account.confirm')} title={t('account.confirm.of', { login: u.login })} {done}
              send={({ header, signal }) => patchUser(u.id, { disabled: false }, header['Idempotency-Key'], signal)} />
          {/if}
          {#if u.stopped}
            <button type="button" aria-label={t('account.lift.of', { login: u.login })}
              onclick={() => (lifting = u)}>{t('account.lift')}</button>
          {/if}
          <button type="button" class="quiet" aria-label={t('account.change.of', { login: u.login })}
            onclick={() => (editing = u)}>{t('entry.edit')}</button>
        </td>
      {/snippet}
    </DataTable>
  {/snippet}
</Shown>
{#if editing}<User user={editing === 'new' ? null : editing} {done} {offerLift} close={() => (editing = null)} />
{:else if isDisabling}
  <ActOnEach {place} title={t('accounts.disable')} name={nameSelectable} act={disable} close={endDisabling}>
    {#each place.selected.filter((u) => u.role === 'administrator') as { id } (id)}
      <Cost change={{ change_user: { id, disabled: true } }} />
    {/each}
  </ActOnEach>
{:else if lifting}
  {const { id: user, login } = $derived(lifting)}
  <Act label={t('account.lift')} title={t('account.lift.of', { login })} help={t('account.lift.help')} asksReason
    close={() => (lifting = null)} done={() => users.look()} send={({ header, reason, signal }) =>
      answer(api.POST('/v1/users/{user}/lift-stop', { params: { path: { user }, header }, body: { reason }, signal }))} />
{:else if once.password}
  <Secret title={t('account.once', { login: once.password.login })} help={t('account.once.help')} secret={once.password.password}
    close={() => (once.password = null)} />
{/if}
