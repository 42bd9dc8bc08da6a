<!-- Imports a staff sheet: its problems or its plan, and then the one-time passwords. -->
<script lang="ts">
  import { FileSpreadsheet } from 'lucide'
  import Stages from '../../imports/Stages.svelte'
  import { Empty, Fault, groupRepeats, nameLines, Note, t, Table, to, word } from '../../office/kit'
  import Slips from './Slips.svelte'
  import { staff } from './staff.svelte'

  let { changed }: { changed: () => void } = $props()
  const plan = $derived(staff.plan)
  const sheets = $derived(staff.hasBegun ? [] : (plan?.sheets ?? []))
  const heads = $derived([t('signin.login'), t('staff.change'), t('role'), t('post')])

  async function pick({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    const file = input.files?.[0]
    if (file) await staff.read(file)
    input.value = '' // The same file can be chosen again once it is corrected.
  }
  async function apply() {
    await staff.apply()
    changed()
  }
  function close() {
    if (staff.slips.length && !confirm(t('staff.forget'))) return
    if (staff.hasBegun) location.hash = to('accounts')
    staff.clear()
  }
</script>

{#snippet former(value: string)}<span class="note">{t('staff.former', { value })}</span>{/snippet}

<Stages stages={['file', 'plan', 'result']} stage={staff.hasBegun ? 'result' : plan && !staff.problems.length ? 'plan' : 'file'} />
<div class="panel">
  {#if !staff.hasBegun && (!plan || staff.problems.length)}
    <Empty icon={FileSpreadsheet}>
      <p>{t('staff.help')}</p>
      <label class="button main"><input type="file" class="unseen" onchange={pick} />{t('file.choose')}</label>
    </Empty>
  {/if}
  <Fault of={staff.sending.problem} />
  {#if staff.sending.state === 'waiting'}<Note role="alert">{t('send.waiting')}</Note>{/if}
  {#if staff.problems.length}
    <Note role="alert">
      {#if !staff.hasBegun}<p>{t('staff.refused')}</p>{/if}
      <ul>
        {#each groupRepeats(staff.problems, (p) => `${p.column} ${word('staff.problem', p.code, p.detail)}`) as [key, same] (key)}
          {const { line, column, code, detail } = $derived(same[0]!)}
          {const lines = $derived(same.length > 1 ? nameLines(same.map((p) => p.line ?? 0)) : t('staff.line', { line: String(line) }))}
          <li>
            {#if line}<strong>{lines}{column ? `, ${column}` : ''}.</strong>{/if}
            {word('staff.problem', code, detail)}
          </li>
        {/each}
      </ul>
    </Note>
  {/if}
  {#if plan && staff.hasBegun}
    <p role="status">{t('staff.done', { done: staff.done.length, all: plan.changes.length })}</p>
    {#if staff.done.some((change) => change.former_post)}<p>{t('staff.cutoff')}</p>{/if}
    {#if staff.lost.length}<Note role="alert">{t('staff.lost', { names: staff.lost.join(', ') })}</Note>{/if}
    {#if staff.slips.length && staff.sending.state !== 'sending'}<Slips slips={staff.slips} />{/if}
  {:else if plan}
    {#if plan.unread_columns}<p>{t('staff.unread', { names: plan.unread_columns.join(', ') })}</p>{/if}
    {#if plan.not_given_back}<Note>{t('staff.withheld', { names: plan.not_given_back.join(', ') })}</Note>{/if}
    {#if plan.without_account}<Note>{t('staff.absent', { names: plan.without_account.join(', ') })}</Note>{/if}
    {#if !staff.problems.length}
      <p role="status">{t('staff.plan', { changes: plan.changes.length, unchanged: plan.unchanged })}</p>
      <Table label={t('staff.change')} {heads} rows={plan.changes} key={(change) => change.login} none="">
        {#snippet row({ login, full_name, actions, role, former_role, post, former_post, authority })}
          <th scope="row">{login}<span class="note"><bdi>{full_name}</bdi></span></th>
          <td>{actions.map((action) => word('staff.action', action, action)).join(', ')}</td>
          <td>{t(`role.${role}`)} {#if former_role && former_role !== role}{@render former(t(`role.${former_role}`))}{/if}</td>
          <td>
            {post ?? '–'} <span class="note">{authority}</span>
            {#if former_post && former_post !== post}{@render former(former_post)}{/if}
          </td>
        {/snippet}
      </Table>
    {/if}
  {/if}
  {#if plan && !staff.sending.busy}
    <div class="does">
      {#if staff.remaining && plan.changes.length}<button type="button" class="main" onclick={apply}>{t('staff.apply')}</button>{/if}
      {#if plan.unknown_posts}
        {const posts = $derived(plan.unknown_posts)}
        <button type="button" onclick={() => staff.makePlan({ new_posts: posts })}>{t('staff.posts', { names: posts.join(', ') })}</button>
      {/if}
      {#each sheets as sheet (sheet)}
        <button type="button" onclick={() => staff.makePlan({ sheet })}>{t('staff.sheet', { sheet })}</button>
      {/each}
      {#if staff.hasBegun || !staff.problems.length}<button onclick={close}>{t(staff.hasBegun ? 'close' : 'import.other')}</button>{/if}
    </div>
  {/if}
</div>
