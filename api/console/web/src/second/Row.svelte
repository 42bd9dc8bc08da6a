<script lang="ts">
  import type { Schemas } from '../api'
  import { readEnding, readFacts } from '../facts'
  import { to } from '../route.svelte'
  import { session } from '../session.svelte'
  import { findOverride } from '../standing'
  import { advice, age, colon, listed, moment } from '../words.svelte'
  import { describeListAge, nameAccount, nameStatus, nameSubject } from './names'
  import Released from './Released.svelte'
  import RowPhotos from './RowPhotos.svelte'
  import { findAction, findGroup, findPriority } from './triage'
  import { t } from './words'

  let { of: a, open }: { of: Schemas['Adjudication']; open: boolean } = $props()
  const subject = $derived(nameSubject(a))
  const now = $derived(readFacts(a))
  // A card says release only while the node calls for attention to it.
  const order = $derived(findOverride(a) === 'release' && !a.attention ? undefined : findOverride(a))
  const ending = $derived(readEnding(a))
  const group = $derived(findGroup(a))
  const waits = $derived(group === 'waiting')
  const task = $derived.by(() => {
    if (order && a.instruction) return advice(a.instruction.title)
    if (!waits) return nameStatus(a)
    if (a.discreet) return t('queue.discreet.short')
    if (a.unsettled && !a.awaits) return t('lead.title.unsettled')
    const action = findAction(a)
    return action && !a.document ? t('card.action') + colon() + t(`action.${action}`) : t('queue.examine')
  })
  const evidence = $derived(a.carried_by.length ? colon() + listed(a.carried_by.map((k) => t(`kind.${k}`))) : '')
  const marks = $derived([
    !order && ending && t(`ending.${ending}`),
    a.conflict && t(`conflict.${a.conflict}`),
    a.unsent && t('queue.unsent'),
    now?.may_have_expired && t('card.doubt'),
    a.discreet && t('queue.discreet'),
    a.stolen_machine && t('record.stolen', { name: a.stolen_machine }),
    a.predates_restore && t('record.restored'),
    a.attention === 'dismissed' && t('attention.dismissed'),
    a.instruction?.order === 'act' && !a.follow_ups?.length && t('follow.missing'),
    ...(waits ? [a.awaits && t('queue.awaits'), now?.changed && t('queue.changed'), now?.unknown && t('queue.unknown')] : []),
    ...(waits ? describeListAge(a) : []),
  ].filter(Boolean))
  const warnings = $derived([...(now?.warnings ?? []).map((w) => t(`card.warning.${w}`)), ...(now?.caveats ?? [])])
</script>

<a class="entry" data-group={group} data-order={order} href={to('second', a.id)} aria-current={open ? 'true' : undefined}>
  {#if waits}
    <span class="urgency">
      <strong data-priority={findPriority(a)}>{t(`priority.${findPriority(a)}`)}</strong>
      <span>{t(a.discreet ? 'queue.ago' : 'queue.since', { age: age(session.nodeNow - Date.parse(a.searched_at)) })}</span>
    </span>
  {/if}
  {#if group !== 'decided' && warnings.length}
    <strong class="bad"><span aria-hidden="true">▲</span> {warnings.join(' · ')}</strong>
  {/if}
  <span class="gist">
    {#if waits && session.may('verdicts.decide')}<RowPhotos record={a} />{/if}
    <span class="words">
      {#if subject}<strong class="subject"><bdi>{subject}</bdi></strong>{/if}
      <strong class="task">{task}</strong>
      {#if order === 'call_owner'}<bdi>{now?.contact || now?.owner}</bdi>{/if}
      {#if !order}<span class="hint">{t(`card.band.${a.band}`)}{evidence}</span>{/if}
    </span>
  </span>
  <span class="hint">
    {t('queue.by', { post: a.post || t('status.nopost'), officer: nameAccount(a.searched_by, a.searched_by_login) })},
    {moment(a.searched_at)}{a.stop ? ` · ${a.stop.ticket}` : ''}
  </span>
  {#each marks as mark (mark)}<span class="mark"><span aria-hidden="true">▲</span> {mark}</span>{/each}
</a>
{#if group === 'release'}<Released record={a} />{/if}
