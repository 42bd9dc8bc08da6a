<script lang="ts">
  import { session } from '../account/session.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import type { Schemas } from '../lib/api'
  import { advice, colon } from '../lib/words.svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import { nameSubject } from '../referral/instruction'
  import OtherLeads from '../referral/OtherLeads.svelte'
  import { findOverride, listSameStop } from '../referral/standing'
  import StopWarnings from '../referral/StopWarnings.svelte'
  import Who from '../referral/Who.svelte'
  import { to } from '../shell/route.svelte'
  import Icon from '../ui/Icon.svelte'
  import ListedPhoto from './ListedPhoto.svelte'
  import { describeListAge, describeStay, nameOrder, nameStatus } from './names'
  import { queue } from './queue.svelte'
  import Released from './Released.svelte'
  import './second.css'
  import { findAction, findGroup } from './triage'
  import { t } from './words'

  // The card of one traveller: who he is, the danger, the order, and then the entries.
  let { of: a, open = false }: { of: Schemas['Adjudication']; open?: boolean } = $props()
  const now = $derived(readFacts(a))
  // A card says release only while the node calls for attention to it.
  const order = $derived(findOverride(a) === 'release' && !a.attention ? undefined : findOverride(a))
  const ending = $derived(a.block ? 'blocked' : readEnding(a))
  const group = $derived(findGroup(a))
  const waits = $derived(group === 'waiting')
  const task = $derived.by(() => {
    if (a.stop?.at_post && a.stop.instruction.order !== 'decide') return nameOrder(a.stop)
    if (order && a.instruction) return advice(a.instruction.title)
    if (!waits) return nameStatus(a)
    if (a.discreet) return t(a.minor ? 'queue.minor' : 'queue.discreet.short')
    if (a.unsettled && !a.awaits) return t('lead.title.unsettled')
    const action = findAction(a)
    return action && !a.document ? t('card.action') + colon() + t(`action.${action}`) : t('queue.examine')
  })
  const conflict = $derived(listSameStop(a, queue.records).find((other) => other.conflict)?.conflict)
  const marks = $derived([
    !order && ending && t(`ending.${ending}`),
    conflict && t(`conflict.${conflict}`),
    now?.may_have_expired && t('card.doubt'),
    a.discreet && !a.minor && t('queue.discreet'),
    a.stolen_machine && t('record.stolen', { name: a.stolen_machine }),
    a.predates_restore ? t('record.restored') : a.history_gap && t('record.gap'),
    a.attention === 'dismissed' && t(a.overruled ? 'attention.overruled' : 'attention.dismissed'),
    a.instruction?.order === 'act' && group !== 'held' && !a.follow_ups?.length && t('follow.missing'),
    ...(waits ? [now?.changed && t('queue.changed'), now?.unknown && t('queue.unknown')] : []),
    ...(waits ? describeListAge(a) : []),
  ].filter(Boolean))
</script>

<a class="entry" data-group={group} data-order={order} href={to('second', a.id)} aria-current={open ? 'true' : undefined}>
  <Who record={a} note={describeStay(a)} />
  {#if group !== 'decided'}<StopWarnings record={a} brief /><Evidence persons={a.view?.evidence} />
  {:else if a.status === 'confirmed'}<Evidence persons={a.view?.evidence} part="doubts" />{/if}
  <strong class="task">{task}</strong>
  <span class="gist">
    <span class="subject">{nameSubject(a)}</span>
    {#if waits && session.may('verdicts.decide')}<ListedPhoto record={a} />{/if}
  </span>
  {#if order === 'call_owner'}<bdi>{now?.contact || now?.owner}</bdi>{/if}
  <OtherLeads record={a} records={queue.records} />
  {#each marks as mark (mark)}<span class="mark"><Icon /> {mark}</span>{/each}
</a>
{#if group === 'release'}<Released record={a} />{/if}
