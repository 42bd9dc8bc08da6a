<script lang="ts">
  import { untrack } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { country, word } from '../lib/words.svelte'
  import Cost from '../office/Cost.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Fault from '../office/parts/Fault.svelte'
  import Input from '../office/parts/Input.svelte'
  import Table from '../office/parts/Table.svelte'
  import { Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'
  import Note from '../ui/Note.svelte'
  import Differences from './Differences.svelte'

  /** What differs after a restore or a recovery, what partners and posts gave back, and who has not answered yet. */
  let { partners, changed }: { partners: Schemas['Partner'][]; changed: () => Promise<void> } = $props()
  const returned = new Reading<Schemas['ReturnedList']>(() => answer(api.GET('/v1/country/returned')))
  const more = new Sending()
  const sending = new Sending()
  let recipient = $state('')
  let reason = $state('')
  // The list follows the partners, which are read again after each change.
  $effect(() => {
    void partners
    void untrack(() => returned.look())
  })

  const nameOf = (who: string) => (who.startsWith('post/') ? who.slice('post/'.length) : country(who))
  const joinNames = (all: string[]) => all.map(nameOf).join(', ')

  function listTasks(r: Schemas['ReturnedRecord']): string {
    if (r.off_list) return t('returned.off')
    const tasks = [
      r.missing.length && t('returned.missing', { what: r.missing.map((g) => word('group', g)).join(', ') }),
      r.lost_photos && t('returned.photos', { n: r.lost_photos }),
      r.leaves && t('returned.leaves', { who: joinNames(r.leaves) }),
      r.not_held_by ? t('returned.notHeld', { who: joinNames(r.not_held_by) }) : r.release_unknown && t('returned.release'),
      r.conflict && t('returned.conflict'),
    ]
    return tasks.filter(Boolean).join(' ') || '–'
  }

  async function readMore(from: Schemas['ReturnedList']) {
    const query = { cursor: from.next ?? '' }
    const got = await more.run(query, (_, signal) => answer(api.GET('/v1/country/returned', { params: { query }, signal })))
    if (got) returned.value = { ...from, next: got.next, items: [...from.items, ...got.items] }
  }

  async function resumeFeed() {
    const body = { recipient, reason }
    const got = await sending.run(body, (key, signal) =>
      answer(api.POST('/v1/country/resumptions', { params: { header: { 'Idempotency-Key': key } }, body, signal })),
    )
    if (got) void changed()
    return !!got
  }
</script>

{#if returned.value && (returned.value.items.length || returned.value.unsettled || returned.value.differences)}
  {@const list = returned.value}
  {@const heads = [t('returned.record'), t('returned.from'), t('returned.todo')]}
  <section class="panel" aria-labelledby="returned">
    <h2 id="returned">{t('returned.title')}</h2>
    <Differences persons={list.differences} more={list.more_differences} />
    {#each list.unsettled ?? [] as u (u.recipient)}
      {@const name = nameOf(u.recipient)}
      {#if u.cause === 'no_answer'}<Note>{t('returned.no_answer', { name })}</Note>{/if}
      {#if u.cause === 'policy_lost'}<Note>{t('returned.policy_lost', { name })}</Note>{/if}
      {#if u.cause === 'would_lose'}<Note>{t('returned.would_lose', { name })}</Note>{/if}
      {#if u.unread}<Note>{t('returned.unread', { name })} <span class="id">{u.unread.join(' ')}</span></Note>{/if}
      {#if u.held_back}
        <p>{t('returned.held')}</p>
        {#if u.cause === 'no_answer' || u.unread}<p>{t('returned.courier')} <code>--lost-after {u.lost_after}</code></p>{/if}
      {/if}
      <p><button type="button" onclick={() => (recipient = u.recipient)}>{t('returned.resume')} ({name})</button></p>
    {/each}
    <Table label={t('returned.record')} {heads} rows={list.items} key={(r) => r.record} none={t('returned.none')}>
      {#snippet row(r)}
        <th scope="row" class="id">{#if r.kind === 'entry'}<a href={to('entries', r.record)}>{r.record}</a>{:else}{r.record}{/if}</th>
        <td>{joinNames(r.from) || '–'}</td>
        <td>{listTasks(r)}</td>
      {/snippet}
    </Table>
    {#if list.next}<button type="button" aria-disabled={more.busy} onclick={() => readMore(list)}>{t('returned.more')}</button>{/if}
    <Fault of={more.problem} />
  </section>
{/if}
{#if recipient}
  <Ask title={nameOf(recipient)} go={t('returned.resume')} {sending} submit={resumeFeed} close={() => (recipient = '')}>
    <p>{t('returned.resume.help')}</p>
    <Cost change={{ resume_feed: recipient }} />
    <Input label={t('reason')} at="/reason" bind:value={reason} />
  </Ask>
{/if}
