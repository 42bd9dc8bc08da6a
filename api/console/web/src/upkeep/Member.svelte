<!-- The row of one node, and what can be done with it. -->
<script lang="ts">
  import { Crown, ShieldAlert, Trash2, Vote } from 'lucide'
  import { Act, ActionMenu, age, answer, api, colon, join, Row, type Schemas, session, t } from '../office/kit'
  import { findTone, listTasksOf } from '../today/country'
  import Stolen from './Stolen.svelte'

  type Removed = (name: string, travellers: string | null) => void
  type Props = { member: Schemas['Member']; status: Schemas['ClusterStatus']; changed: () => unknown; removed: Removed; isStale: boolean }
  let { member, status, changed, removed, isStale }: Props = $props()
  const { id, name, disk, lag, provisional, list_age_ms: listAge, fetched_percent: fetched } = $derived(member)
  const icons = { lead: Crown, promote: Vote, remove: Trash2, stolen: ShieldAlert }
  type Step = keyof typeof icons
  let step = $state<Step>()
  const close = () => (step = undefined)
  const isHere = $derived(id === status.node.id)
  const answers = $derived(isStale ? undefined : (member.reachable ?? (isHere || undefined)))
  const tasks = $derived(listTasksOf(status, 'node', name))
  const isOld = $derived(answers === false || tasks.some(({ code }) => code === 'node_late' || code === 'cut_off'))
  const role = $derived(id === status.leader && !isStale ? 'leader' : member.voting ? 'voter' : member.role === 'voter' ? 'joining' : 'nonvoter')
  const tone = $derived(answers === false ? 'danger' : tasks[0] ? findTone(tasks[0]) : answers ? 'good' : 'plain')
  const note = $derived(join(
    t(`node.${role}`), listAge !== undefined && (isOld ? t('node.age') + colon() + age(listAge) : answers && t('node.fresh')),
    lag && t('node.lag', { n: lag }), fetched && t('node.fetching', { n: fetched }),
    disk && t('cluster.disk') + colon() + t(`disk.${disk}`), provisional && t('node.provisional', { n: provisional }),
    isHere ? t('node.this') : member.api_addr,
  ))
  const offered = $derived({ lead: role === 'voter', promote: member.role === 'nonvoter', remove: true, stolen: !isHere })
  const items = $derived((Object.keys(icons) as Step[]).filter((one) => offered[one]).map((one) =>
    ({ label: t(`node.${one}.of`, { name }), icon: icons[one], cost: t(`node.${one}.help`), run: () => (step = one) })))

  async function send({ signal }: { signal: AbortSignal }) {
    const params = { path: { member: id } }
    if (step === 'lead') return answer(api.POST('/v1/cluster/transfer', { params: { query: { to: id } }, signal }))
    if (step === 'promote') return answer(api.POST('/v1/cluster/members/{member}/promote', { params, signal }))
    const gone = name // The row may be gone by the time of the answer.
    const call = api.DELETE('/v1/cluster/members/{member}', { params, signal })
    await answer(call)
    removed(gone, (await call).response.headers.get('X-Vigie-Travellers'))
  }
</script>

<Row title={join(name, answers !== undefined && t(answers ? 'node.answers' : 'node.silent'))} {note} {tone}>
  {#if session.may('cluster.manage')}<ActionMenu {items} label={join(t('actions'), name)} />{/if}
  {#if step === 'stolen'}
    <Stolen {name} machine={id} kind="node" {changed} {close} />
  {:else if step}
    <Act label={t(`node.${step}.of`, { name })} help={t(`node.${step}.help`)} cost={step === 'remove' ? { remove_member: id } : undefined}
      {send} done={changed} {close} />
  {/if}
</Row>
