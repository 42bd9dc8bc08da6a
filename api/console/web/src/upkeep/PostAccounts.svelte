<script lang="ts">
  import { answer, api, Card, Fault, type Schemas, Sending, session, t, Table, word } from '../office/kit'

  // An edge post's accounts, and what its home allows them. Its staff are changed on the page of accounts.
  let { post, changed }: { post: Schemas['EdgePost']; changed: () => Promise<void> } = $props()
  type Account = Schemas['PostAccount']
  type Setting = keyof Schemas['PostAccountInput']
  const sending = new Sending()
  const canBeAppointed = ({ key, closed, role }: Account) => !key && !closed && ['supervisor', 'administrator'].includes(role)
  const accounts = $derived((post.state === 'joined' && post.accounts) || [])
  const heads = $derived([t('edge.account'), t('edge.decides'), t('edge.disabled')])

  /** A box changes only once the cluster has taken the change. */
  async function toggleSetting(e: Event, account: Schemas['PostAccount'], setting: Setting) {
    e.preventDefault()
    const path = { post: post.name, account: account.id }
    const body = { decides: account.decides, disabled: account.disabled, [setting]: !account[setting] }
    await sending.run([path, body], async (_, signal) => {
      await answer(api.PUT('/v1/edge-posts/{post}/accounts/{account}', { params: { path }, body, signal }))
      await changed()
    })
  }
</script>

{#snippet box(account: Schemas['PostAccount'], setting: Setting)}
  <label class="check">
    <input type="checkbox" checked={account[setting]} disabled={account.staff || !session.may('accounts.manage')}
      aria-disabled={sending.busy} aria-label="{t(`edge.${setting}`)}, {account.login}"
      onclick={(e) => toggleSetting(e, account, setting)} />
  </label>
{/snippet}

<Card title={t('accounts.title')}>
  <Table label={t('edge.account')} {heads} rows={accounts} key={(account) => account.id} none={t('edge.accounts.none')}>
    {#snippet row(account)}
      {const notes = $derived([
        word('role', account.role), account.key && t('edge.key'), account.staff ? t('edge.staff') : account.closed && t('edge.closed'),
        account.renewed && t('edge.renewed'), account.not_heard && t('edge.not_heard'),
      ])}
      <th scope="row"><bdi>{account.login}</bdi><span class="note">{notes.filter(Boolean).join(' · ')}</span></th>
      <td>{#if canBeAppointed(account) || account.decides}{@render box(account, 'decides')}{:else}–{/if}</td>
      <td>{@render box(account, 'disabled')}</td>
    {/snippet}
  </Table>
  <Fault of={sending.problem} />
  {#if accounts.length}<p class="hint">{t('edge.accounts.help')}</p>{/if}
</Card>
