<!-- Writes what the logs of all nodes say of some days, signed for a court. It begins as the search that is on the screen. -->
<script lang="ts">
  import { api, Input, session, t } from '../../office/kit'
  import Post from '../../account/accounts/Post.svelte'
  import { findDay, spanDays } from './days'
  import Disclose from './Disclose.svelte'
  import { trail } from './inquiry.svelte'

  const today = findDay(session.nodeNow)
  const { asked, found } = trail
  let since = $state(asked?.since.slice(0, 10) ?? today)
  let until = $state(asked?.until ? findDay(Date.parse(asked.until), 1) : today)
  let entry = $state((found?.nodes.length && asked?.entry) || '')
  let account = $state(asked?.account ?? '')
  let post = $state(asked?.post ?? '')
  const omitEmpty = (text: string) => text.trim() || undefined
  const scope = $derived({ ...spanDays(since, until), entry_id: omitEmpty(entry), account: omitEmpty(account), post: omitEmpty(post) })
</script>

<Disclose name="journal-{since}.zip" help={t('journal.help')} go={t('journal.go')}
  ask={(why, signal) => api.POST('/v1/audit/exports', { body: { ...scope, ...why }, parseAs: 'blob', signal })}>
  <div class="grid">
    <Input label={t('journal.since')} at="/since" type="date" bind:value={since} max={today} />
    <Input label={t('journal.until')} at="/until" type="date" bind:value={until} max={today} />
    <Input label={t('edge.account')} at="/account" bind:value={account} maxlength={200} />
    <Post label={t('account.post')} bind:value={post} maxlength={200} />
  </div>
  <Input label={t('entry.title')} at="/entry_id" bind:value={entry} maxlength={60} hint={t('journal.entry.hint')} />
</Disclose>
