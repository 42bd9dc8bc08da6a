<!-- Writes what the logs of all nodes say of some days, signed for a court. It begins as the search that is on the screen. -->
<script lang="ts">
  import { api, Input, keepTyped, session, t } from '../../office/kit'
  import Post from '../../account/accounts/Post.svelte'
  import { findDay, spanDays } from './days'
  import Disclose from './Disclose.svelte'
  import { trail } from './inquiry.svelte'

  const today = findDay(session.nodeNow)
  const { asked, found } = trail
  const begun = {
    since: asked?.since.slice(0, 10) ?? today, until: asked?.until ? findDay(Date.parse(asked.until), 1) : today,
    entry: (found?.nodes.length && asked?.entry) || '', account: asked?.account ?? '', post: asked?.post ?? '',
  }
  const typed = keepTyped(`extract/${JSON.stringify(begun)}`, () => ({ ...begun }))
  const { since, until, entry, account, post } = $derived(typed)
  const omitEmpty = (text: string) => text.trim() || undefined
  const scope = $derived({ ...spanDays(since, until), entry_id: omitEmpty(entry), account: omitEmpty(account), post: omitEmpty(post) })
</script>

<Disclose form="extract" name="journal-{since}.zip" help={t('journal.help')} go={t('journal.go')}
  ask={(why, signal) => api.POST('/v1/audit/exports', { body: { ...scope, ...why }, parseAs: 'blob', signal })}>
  <div class="grid">
    <Input label={t('journal.since')} at="/since" type="date" bind:value={typed.since} max={today} />
    <Input label={t('journal.until')} at="/until" type="date" bind:value={typed.until} max={today} />
    <Input label={t('edge.account')} at="/account" bind:value={typed.account} maxlength={200} />
    <Post label={t('post')} bind:value={typed.post} maxlength={200} />
  </div>
  <Input label={t('entry.title')} at="/entry_id" bind:value={typed.entry} maxlength={60} hint={t('journal.entry.hint')} />
</Disclose>
{#if !session.may('evidence.export')}<p class="hint">{t('journal.hit')}</p>{/if}
