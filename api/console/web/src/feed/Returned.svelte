<!-- What differs after a restore or a recovery, what partners and posts gave back, and who has not answered yet. -->
<script lang="ts">
  import {
    Act, answer, api, Card, country, Fault, Note, type Reading, type Schemas, Sending, Shown, t, Table, to, word,
  } from '../office/kit'
  import Differences from './Differences.svelte'

  let { returned, done }: { returned: Reading<Schemas['ReturnedList']>; done: () => unknown } = $props()
  const more = new Sending()
  const heads = $derived([t('entry.title'), t('family.source'), t('today.tasks')])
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
</script>

<Card title={t('returned.title')}>
  <Shown of={returned}>
    {#snippet children(list)}
      <Differences persons={list.differences} more={list.more_differences} />
      {#each list.unsettled ?? [] as { recipient, cause, unread, held_back: isHeldBack, lost_after: lostAfter } (recipient)}
        {const name = $derived(nameOf(recipient))}
        <Note>
          {#if cause === 'no_answer' || cause === 'policy_lost' || cause === 'would_lose'}<p>{t(`returned.${cause}`, { name })}</p>{/if}
          {#if unread}<p>{t('returned.unread', { name })} {unread.join(' ')}</p>{/if}
          {#if isHeldBack}<p>{t('returned.held')}</p>{/if}
          {#if isHeldBack && (cause === 'no_answer' || unread)}<p>{t('returned.courier')} <code>--lost-after {lostAfter}</code></p>{/if}
          <Act label="{t('returned.resume')} ({name})" help={t('returned.resume.help')} cost={{ resume_feed: recipient }} asksReason {done}
            send={({ header, reason, signal }) =>
              answer(api.POST('/v1/country/resumptions', { params: { header }, body: { recipient, reason }, signal }))} />
        </Note>
      {/each}
      <Table label={t('entry.title')} {heads} rows={list.items} key={(r) => r.record}
        none={list.differences || list.unsettled ? '' : t('returned.none')}>
        {#snippet row(r)}
          {const address = $derived(to(r.kind === 'entry' ? 'entries' : 'documents', r.record))}
          {const known = $derived(list.differences?.find((person) => person.differences.some((one) => one.entry_id === r.record)))}
          <th scope="row"><a href={address}><bdi>{known?.name ?? t('entry.open')}</bdi></a><span class="note">{r.record}</span></th>
          <td>{joinNames(r.from) || '–'}</td>
          <td>{listTasks(r)}</td>
        {/snippet}
      </Table>
      {#if list.next}<button type="button" aria-disabled={more.busy} onclick={() => readMore(list)}>{t('more')}</button>{/if}
      <Fault of={more.problem} />
    {/snippet}
  </Shown>
</Card>
