<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { advice } from '../../lib/words.svelte'
  import '../../office/office.css'
  import { once } from '../../office/once.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import Secret from '../../office/parts/Secret.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { readOffices } from '../../office/services'
  import ActOnEach from '../../office/table/ActOnEach.svelte'
  import DataTable from '../../office/table/DataTable.svelte'
  import { day, t } from '../../office/words'
  import StaffSheet from '../staff/StaffSheet.svelte'
  import Keys from './Keys.svelte'
  import { findStanding, place, selectPage } from './list'
  import OfficeWarnings from './OfficeWarnings.svelte'
  import User from './User.svelte'
  import Webhooks from './Webhooks.svelte'

  const users = new Reading<Schemas['UserList']>((consistency) => answer(api.GET('/v1/users', { params: { query: { consistency } } })))
  let editing = $state.raw<Schemas['User'] | 'new' | null>(null)
  let lifting = $state.raw<Schemas['User'] | null>(null)
  const sending = new Sending()
  const offices = new Reading(readOffices)
  /** The warnings of the last change, without those that stand until somebody decides. */
  let newNames = $state.raw<Schemas['OfficeWarning'][]>([])
  let keys = $state<Keys>()
  /** Where somebody who is disabled can still sign in. */
  const openDoors = $derived((users.value?.items ?? []).filter((u) => u.disabled).flatMap((u) => u.post_warnings ?? [])
    .filter(({ code }) => code === 'still_open' || code === 'namesake'))
  /** A linked post hears of a change within this time, in milliseconds. */
  const postDelay = 3000
  onMount(() => users.look())
  onMount(() => offices.look())

  function done({ user, office_warnings: warnings = [], keys_left: left }: Schemas['UserWritten'], password?: string) {
    if (password) once.password = { login: user.login, password }
    newNames = warnings.filter(({ code }) => code === 'new_post' || code === 'new_service')
    keys?.showLeft(left)
    void offices.look()
    void users.look()
    if (user.post_warnings) setTimeout(() => users.look(), postDelay)
  }
  function showImported() {
    void users.look()
    setTimeout(() => users.look(), postDelay)
  }
  async function lift(reason: string) {
    const user = lifting!.id
    const got = await sending.run([user, reason], (key, signal) => answer(api.POST('/v1/users/{user}/lift-stop', {
      params: { path: { user }, header: { 'Idempotency-Key': key } }, body: { reason }, signal,
    })))
    if (got) void users.look()
    return !!got
  }
  function offerLift(user: Schemas['User']) {
    lifting = user
    editing = null
  }
  let table = $state<{ refresh: () => Promise<void> }>()
  $effect(() => {
    if (users.value) untrack(() => void table?.refresh())
  })
  const roles = ['officer', 'supervisor', 'administrator', 'keeper', 'auditor'] as const
  const standings = ['active', 'new', 'disabled'] as const
  const columns = $derived([
    { head: t('account.login'), sort: 'login' },
    { head: t('account.role'), sort: 'role' },
    { head: t('account.post'), sort: 'post' },
    { head: t('entry.status') },
    { head: t('account.since'), sort: 'created_at' },
    { head: t('actions') },
  ])
  const nameSelectable = (u: Schemas['User']): string | undefined =>
    u.disabled || u.id === session.me?.id ? undefined : u.login + (u.full_name ? ` (${u.full_name})` : '')
  let isDisabling = $state(false)
  /** The working keys that the disabled accounts have made. */
  let keysLeft: Schemas['APIKey'][] = []

  async function disable({ id }: Schemas['User'], _: string, key: string, signal: AbortSignal): Promise<object> {
    const written = await answer(api.PATCH('/v1/users/{user}', {
      params: { path: { user: id }, header: { 'Idempotency-Key': key } },
      headers: { 'Content-Type': 'application/merge-patch+json' }, body: { disabled: true }, signal,
    }))
    keysLeft.push(...(written.keys_left ?? []))
    return written
  }

  function endDisabling(): void {
    isDisabling = false
    keys?.showLeft(keysLeft)
    keysLeft = []
    showImported()
  }
</script>

<main id="content" class="wide office">
  <header class="top">
    <h1>{t('accounts.title')}</h1>
    <button type="button" class="main" onclick={() => (editing = 'new')}>{t('account.add')}</button>
  </header>
  <StaffSheet changed={showImported} />
  <OfficeWarnings warnings={[...newNames, ...openDoors, ...(offices.value?.warnings ?? [])]} />
  <Shown of={users}>
    {#snippet children(l)}
      <DataTable bind:this={table} {place} {columns} {nameSelectable} load={async (query) => selectPage(l.items, query)}
        label={t('accounts.title')} searchLabel={t('accounts.words')} none={t('accounts.none')} usualSort="login">
        {#snippet filters()}
          <Input label={t('account.role')} at="/role" bind:value={place.filters.role}
            options={[['', t('all')], ...roles.map((role) => [role, t(`role.${role}`)] as const)]} />
          <Input label={t('entry.status')} at="/standing" bind:value={place.filters.standing}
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
            {#if u.from_home}<span class="note">{t('staff.from_home')}</span>{/if}
          </td>
          <td>
            <span class="tag" class:active={!u.disabled} class:withdrawn={u.disabled}>{t(`account.${findStanding(u)}`)}</span>
            {#if u.service_flagged}<span class="tag suspended">{t('offices.flagged')}</span>{/if}
            {#if u.stopped}<span class="tag suspended">{t('account.stopped')}</span>
            {:else if u.stop_lifted_at}<span class="note">{t('account.lifted', { day: day(u.stop_lifted_at) })}</span>{/if}
            {#each u.post_warnings ?? [] as warning, i (i)}<span class="note">{advice(warning.advice)}</span>{/each}
          </td>
          <td>
            {day(u.created_at)}
            <span class="note">
              {u.last_sign_in_at ? t('account.seen', { day: day(u.last_sign_in_at) }) : t('account.unseen')}
            </span>
          </td>
          <td class="act">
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
  <Keys bind:this={keys} changed={() => offices.look()} />
  <Webhooks />
</main>
{#if editing}<User user={editing === 'new' ? null : editing} {done} {offerLift} close={() => (editing = null)} />
{:else if isDisabling}<ActOnEach {place} title={t('accounts.disable')} name={nameSelectable} act={disable} close={endDisabling} />
{:else if lifting}
  <Ask title={t('account.lift.of', { login: lifting.login })} go={t('account.lift')} {sending} submit={lift} close={() => (lifting = null)}
    reason={t('reason')} hint={t('reason.hint')}><p>{t('account.lift.help')}</p></Ask>
{:else if once.password}
  <Secret title={t('account.once', { login: once.password.login })} help={t('account.once.help')} secret={once.password.password} close={() => (once.password = null)} />
{/if}
