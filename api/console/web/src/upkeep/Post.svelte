<!-- One edge post: whether it is in step, its accounts, and the rare acts. Machines that it has replaced keep its name. -->
<script lang="ts">
  import { RadioTower } from 'lucide'
  import {
    Act, answer, api, Card, Empty, Input, lang, moment, Note, number, PageTabs, type Schemas, session, startReading, Stat, t,
  } from '../office/kit'
  import Facts from './Facts.svelte'
  import Invite from './Invite.svelte'
  import PostAccounts from './PostAccounts.svelte'
  import { judgePost, shortenAge, toPost } from './posts'
  import { describeProblems } from './problems'
  import Stolen from './Stolen.svelte'

  let { machines, tab = '', changed }: { machines: Schemas['EdgePost'][]; tab?: string; changed: () => Promise<void> } = $props()
  const post = $derived(machines.find(({ state }) => state !== 'removed') ?? machines[0])
  const tabs: [string, string][] = $derived([['', t('tab.overview')], ['accounts', t('accounts.title')], ['acts', t('page.acts')]])
  const describeAge = (at?: string) => (at ? shortenAge(session.now - Date.parse(at)) : '–')
  const toCall = startReading(() => answer(api.GET('/v1/posts-to-call')))
  let phone = $state('')
  let hosts = $state('')

  /** Only the post knows what waits there, so the figure is as of its last contact. */
  function describeUnsent({ report, asked_at: at, problems }: Schemas['EdgePost']): string {
    if (!report || !at) return t('fleet.unreported')
    const isSilent = problems?.some(({ code }) => code === 'silent')
    return t(isSilent ? 'fleet.unknown.since' : 'fleet.as_of', { n: number(report.unsent), at: moment(at) })
  }
</script>

{#if post}
  {const { name, report, asked_at: askedAt, home_addresses: homes } = $derived(post)}
  {const params = $derived({ path: { post: name } })}
  {const { tone, state: figure } = $derived(judgePost(post))}
  <PageTabs label={name} {tabs} asked={tab} address={(key) => toPost(name, key)}>
    {#snippet children(shown)}
      {#if shown === 'accounts'}
        <PostAccounts {post} {changed} />
      {:else if shown === 'acts'}
        <Card title={t('page.acts')}>
          <ul class="rows">
            {#if post.state !== 'removed'}
              <Act look="row" label={t('fleet.hosts.change')} help={t('fleet.hosts.help')} go={t('save')} done={changed}
                prepare={() => (hosts = [...post.hosts ?? [], ...post.refused_hosts ?? []].join(', '))}
                send={({ signal }) =>
                  answer(api.PATCH('/v1/edge-posts/{post}', { params, body: { hosts: hosts.split(/[\s,;]+/).filter(Boolean) }, signal }))}>
                <Input label={t('fleet.hosts')} at="/hosts" bind:value={hosts} spellcheck="false" />
              </Act>
              <Invite {post} {changed} />
              <Act look="row" label={t('node.remove.of', { name })} help={t('post.remove.help')} done={changed}
                cost={{ remove_post: name }} send={({ signal }) => answer(api.DELETE('/v1/edge-posts/{post}', { params, signal }))} />
            {/if}
            <Stolen {name} machine={name} kind="post" {changed} />
          </ul>
        </Card>
      {:else}
        <div class="stats">
          <Stat label={t('column.status')} {figure} {tone} />
          <Stat label={t('fleet.contact')} figure={describeAge(askedAt)} note={askedAt && moment(askedAt)} />
          <Stat label={t('node.age')} figure={describeAge(post.list_current_at)} />
          <Stat label={t('fleet.deciders')} figure={String(post.deciders ?? '–')} href={toPost(name, 'accounts')} />
        </div>
        {#if toCall.value?.items.some((one) => one.name === name && one.lacks)}
          <Note tone="danger"><strong>{t('today.call', { name })} {post.phone}</strong> · {t('today.call.why')}</Note>
        {/if}
        {#each machines.flatMap(describeProblems) as { text, note }, i (i)}<Note><strong>{text}.</strong> {note}</Note>{/each}
        {#if homes === 'missing'}<Note>{t('fleet.homes.missing', { addresses: post.missing_addresses?.join(', ') ?? '' })}</Note>{/if}
        <div class="halves">
          <div>
            <Card title={t('page.gets')}>
              <Facts of={[
                [t('cluster.list'), t('partner.records', { n: post.records })],
                [t('page.behind'), post.state === 'joined' && !post.in_quarantine && number(Math.max(0, post.size - post.verified_size))],
                [t('fleet.homes'), homes && homes !== 'missing' && t(homes === 'known' ? 'node.fresh' : 'fleet.unreported')],
              ]} />
            </Card>
            <Card title={t('page.gives')}>
              <Facts of={[[t('fleet.waiting'), describeUnsent(post)]]} />
              {#if report?.provisional}<p>{t('node.provisional', { n: report.provisional })}</p>{/if}
            </Card>
          </div>
          <Card title={t('post')}>
            {#snippet aside()}
              {#if post.state !== 'removed'}
                <Act label={t('fleet.phone.change')} go={t('save')} prepare={() => (phone = post.phone ?? '')} done={changed}
                  send={({ signal }) => answer(api.PATCH('/v1/edge-posts/{post}', { params, body: { phone: phone.trim() }, signal }))}>
                  <Input label={t('object.phone')} at="/phone" bind:value={phone} maxlength={64} inputmode="tel" />
                </Act>
              {/if}
            {/snippet}
            <Facts of={[
              [t('object.phone'), post.phone ?? t('tocall.no_phone')],
              [t('fleet.hosts'), post.hosts?.join(', ')],
              [t('fleet.hosts.refused'), post.refused_hosts?.join(', ')],
              [t('cluster.version'), report?.release ?? t('fleet.unreported')],
              [t('fleet.free'), report && (report.disk_free_percent / 100).toLocaleString(lang(), { style: 'percent' })],
              [t('fleet.offset'), report && `${report.clock_ahead_s > 0 ? '+' : ''}${report.clock_ahead_s}\u00a0s`],
              [t('photo.heads'), report && [report.model, report.second_model].filter(Boolean).join(' + ')],
              [t('fleet.calibration'), report?.calibration],
            ]} />
          </Card>
        </div>
      {/if}
    {/snippet}
  </PageTabs>
{:else}
  <Empty icon={RadioTower}><p>{t('post.absent')}</p></Empty>
{/if}
