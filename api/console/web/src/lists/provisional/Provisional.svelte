<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { date, moment, t as common } from '../../lib/words.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { knowPeople, who } from '../../office/people.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import { to } from '../../shell/route.svelte'
  import Head from '../../ui/Head.svelte'

  type One = Schemas['ProvisionalEntry']
  const list = new Reading<Schemas['ProvisionalList']>(() => answer(api.GET('/v1/provisional')))
  const sending = new Sending()
  let accepting = $state.raw<One | null>(null)
  let discarding = $state.raw<One | null>(null)
  onMount(() => {
    void knowPeople()
    void list.look()
  })
  const name = (p: One) => p.entry.names[0]?.full ?? t('entries.unnamed')

  async function accept() {
    const entry = accepting!.entry.id
    const got = await sending.run(['accept', entry], (_, signal) => answer(api.POST('/v1/provisional/{entry}/accept', { params: { path: { entry } }, signal })))
    if (got) void list.look()
    return !!got
  }
  async function discard(reason: string) {
    const entry = discarding!.entry.id
    const got = await sending.run(['discard', entry, reason], async (_, signal) => (await answer(api.POST('/v1/provisional/{entry}/discard', { params: { path: { entry } }, body: { reason }, signal }))) ?? true)
    if (got) void list.look()
    return !!got
  }
</script>

<Head title={t('provisional.title')} back={[to('entries'), t('entries.title')]} />
<p>{t('provisional.help', { name: session.me?.node_name ?? '' })}</p>
<Shown of={list}>
  {#snippet children(l)}
    <Table label={t('provisional.title')} heads={[t('entry.names'), t('entry.births'), t('entry.action'), t('provisional.by'), t('provisional.ends'), t('actions')]} rows={l.items} key={(p) => p.entry.id} none={t('provisional.none')}>
      {#snippet row(p)}
        <th scope="row"><bdi>{name(p)}</bdi></th>
        <td>{p.entry.births?.[0] ? date(p.entry.births[0].date) : '–'}</td>
        <td>{common(`action.${p.entry.action}`)}</td>
        <td>{who(p.written_by)}<span class="note">{moment(p.written_at)}</span></td>
        <td>{moment(p.ends_at)}{#if !p.matches}<span class="note">{t('provisional.over')}</span>{/if}</td>
        <td class="act">
          {#if session.may('entries.write')}<button type="button" class="quiet" aria-label={t('provisional.accept.of', { name: name(p) })} onclick={() => (accepting = p)}>{t('provisional.accept')}</button>{/if}
          {#if session.may('provisional.write')}<button type="button" class="quiet" aria-label={t('provisional.discard.of', { name: name(p) })} onclick={() => (discarding = p)}>{t('provisional.discard')}</button>{/if}
        </td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
{#if accepting}
  <Ask title={t('provisional.accept.of', { name: name(accepting) })} go={t('provisional.accept')} {sending} submit={accept} close={() => (accepting = null)}><p>{t('provisional.accept.help')}</p></Ask>
{:else if discarding}
  <Ask title={t('provisional.discard.of', { name: name(discarding) })} go={t('provisional.discard')} {sending} submit={discard} close={() => (discarding = null)} reason={t('reason')} hint={t('reason.hint')}><p>{t('provisional.discard.help')}</p></Ask>
{/if}
