<!-- The nodes of the centre, and what the one that answers holds. -->
<script lang="ts">
  import { advice, age, colon, country, moment, t as common } from '../lib/words.svelte'
  import Notices from '../list/export/Notices.svelte'
  import { Card, join, Note, number, Row, type Schemas, session, size, t, to } from '../office/kit'
  import Facts from './Facts.svelte'
  import Home from './Home.svelte'
  import Member from './Member.svelte'
  import Token from './Token.svelte'

  // isStale tells that the status could not be read again.
  let { status, changed, isStale }: { status: Schemas['ClusterStatus']; changed: () => Promise<void>; isStale: boolean } = $props()
  const mayManage = $derived(session.may('cluster.manage'))
  const { quorum, disk } = $derived(status)
  let removals = $state<{ name: string; erasure: 'erased' | 'kept' | 'unconfirmed' }[]>([])

  const removed = (name: string, said: string | null) =>
    removals.push({ name, erasure: said === 'erased' || said === 'kept' ? said : 'unconfirmed' })
</script>

{#if status.home}<Home home={status.home} />{/if}
<div class="beside-main">
  <div>
    <Card title={t('audit.kind.cluster')}>
      {#snippet aside()}{#if mayManage}<Token />{/if}{/snippet}
      {#if quorum && !status.home && !isStale}
        {const { answering, needed, voters } = $derived(quorum)}
        {const state = $derived(answering < needed ? 'lost' : answering === needed ? 'edge' : 'good')}
        <Note tone={({ lost: 'danger', edge: 'warn', good: 'good' } as const)[state]}>{t(`quorum.${state}`, { answering, voters })}</Note>
      {/if}
      {#if status.divergence}<Note tone="danger">{t('cluster.diverged')}</Note>{/if}
      {#each removals as { name, erasure }, i (i)}
        <Note role="status" tone={erasure === 'erased' ? 'good' : 'warn'}>{t(`removed.${erasure}`, { name })} {t('removed.disk')}</Note>
      {/each}
      <ul class="rows">
        {#each status.members as member (member.id)}<Member {member} {status} {changed} {removed} {isStale} />{/each}
      </ul>
    </Card>
    <Notices notices={status.exports} />
  </div>
  <div>
    <Card title={t('cluster.here', { name: status.node.name })}>
      <Facts of={[
        [t('cluster.list'), t('audit.entries', { n: status.stamp.entries })],
        [t('cluster.templates'), number(status.gallery.templates + (status.second_encoder?.gallery.templates ?? 0))],
        [t('cluster.disk'), disk && t('cluster.free', { free: size(disk.free_bytes), all: size(disk.size_bytes) })],
        [t('cluster.text'), t(`text.${status.text.state}`)],
        [t('cluster.version'), status.version],
      ]} />
      {#if status.clock}<Note>{t('cluster.clock')}</Note>{/if}
      {#if status.address_problem}<Note>{advice(status.address_problem)}</Note>{/if}
      {#if status.webhooks_set_aside || status.webhooks_disabled || status.webhooks_failing}<Note>{t('safety.webhooks')}</Note>{/if}
    </Card>
    {#if status.partners?.length}
      <Card title={t('cluster.partners')}>
        <ul class="rows">
          {#each status.partners as { origin, entries, age_ms, verified_at, quarantine, late } (origin)}
            {const trouble = $derived(quarantine ? common('lead.quarantine') : late && common('lead.late'))}
            {const signed = $derived(verified_at && t('partner.signed', { at: moment(verified_at) }))}
            <Row title={join(country(origin), trouble)} tone={trouble ? 'warn' : 'good'}
              href={mayManage && !status.home ? to('partners', origin) : undefined}
              note={join(t('audit.entries', { n: entries }), t('node.age') + colon() + age(age_ms), signed)} />
          {/each}
        </ul>
      </Card>
    {/if}
  </div>
</div>
