<script lang="ts">
  import { answer, api, Ask, Cost, Input, type Schemas, Sending, session, t, word } from '../../office/kit'
  import Lost from '../../passkey/Lost.svelte'
  import { listRoles, patchUser } from './list'
  import { drawPassword } from './password'
  import Post from './Post.svelte'
  import Service from './Service.svelte'

  /** The account to change, null for a new one; done is told the password that was drawn. */
  type Props = {
    user: Schemas['User'] | null
    done: (written: Schemas['UserWritten'], password?: string) => void
    offerLift: (user: Schemas['User']) => void
    close: () => void
  }
  let { user, done, offerLift, close }: Props = $props()
  const sending = new Sending()
  // The dialog is made anew for each account.
  const was = (() => user)()
  const own = was?.id === session.me?.id
  let login = $state('')
  let fullName = $state(was?.full_name ?? '')
  let role = $state<string>(was?.role ?? 'officer')
  let post = $state(was?.post ?? '')
  let authority = $state(was?.authority ?? '')
  let disabled = $state(was?.disabled ?? false)
  let renew = $state(false)
  const leavesEdgePost = $derived(!!was?.edge_post && (post.trim() !== was.post || !['officer', 'supervisor'].includes(role)))
  const getsPassword = $derived(renew || leavesEdgePost)
  const isDismissed = $derived(
    was?.role === 'administrator' && !was.disabled && !was.authority && (disabled || role !== was.role || !!authority.trim()))
  const password = drawPassword()

  const add = (key: string, signal: AbortSignal) => answer(api.POST('/v1/users', {
    params: { header: { 'Idempotency-Key': key } }, signal,
    body: {
      login: login.trim().toLowerCase(), password, role: role as Schemas['Role'], must_change: true,
      ...(post.trim() && { post: post.trim() }), ...(authority.trim() && { authority: authority.trim() }),
      ...(fullName.trim() && { full_name: fullName.trim() }),
    },
  }))
  /** What was changed here, and no more: somebody else may have blocked the account meanwhile. */
  const changes = (u: Schemas['User']) => ({
    ...(post.trim() !== (u.post ?? '') && { post: post.trim() || null }),
    ...(authority.trim() !== (u.authority ?? '') && { authority: authority.trim() || null }),
    ...(fullName.trim() !== (u.full_name ?? '') && { full_name: fullName.trim() || null }),
    ...(role !== u.role && { role: role as Schemas['Role'] }),
    ...(disabled !== u.disabled && { disabled }),
    ...(getsPassword && { password, must_change: true }),
  })

  async function save() {
    if (was && !Object.keys(changes(was)).length) return true
    const typed = [was?.id, login, fullName, role, post, authority, disabled, renew]
    const got = await sending.run(typed, (key, signal) => (was ? patchUser(was.id, changes(was), key, signal) : add(key, signal)))
    if (got) done(got, !was || getsPassword ? password : undefined)
    return !!got
  }
</script>

<Ask title={was ? t('account.change.of', { login: was.login }) : t('account.add')} go={t(was ? 'save' : 'account.add.go')}
  {sending} submit={save} {close}>
  {#if !was}
    <Input label={t('signin.login')} at="/login" bind:value={login} maxlength={64} autocapitalize="off" spellcheck="false"
      hint={t('account.login.hint')} />
  {/if}
  <Input label={t('column.name')} at="/full_name" bind:value={fullName} maxlength={80} spellcheck="false" hint={t('account.name.hint')} />
  {#if own}<p class="hint">{t('account.own')}</p>
  {:else}<Input label={t('role')} at="/role" bind:value={role} options={listRoles()} hint={word('role', `${role}.can`)} />{/if}
  <Post label={t('post')} bind:value={post} hint={t('account.post.hint')} />
  {#if !own}<Service bind:value={authority} />{/if}
  {#if was && !own}
    {#if leavesEdgePost}<p class="hint">{t('staff.renewal', { post: was.edge_post ?? '' })}</p>
    {:else if !was.from_home}<label class="check"><input type="checkbox" bind:checked={renew} /> {t('account.renew')}</label>{/if}
    <label class="check"><input type="checkbox" bind:checked={disabled} /> {t('account.disable')}</label>
    {#if isDismissed}<Cost change={{ change_user: { id: was.id, disabled: true } }} />{/if}
    <Lost user={was} />
    <!-- Another node may have stopped an account that this one has not. Administrators are never stopped. -->
    {#if !was.disabled && !was.stopped && was.role !== 'administrator'}
      <button type="button" class="quiet" onclick={() => offerLift(was)}>{t('account.lift.elsewhere')}</button>
    {/if}
  {/if}
</Ask>
