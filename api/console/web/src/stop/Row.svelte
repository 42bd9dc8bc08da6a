<!-- One traveller in a list: his photo, his name, his ticket, post and time, and tags. -->
<script lang="ts">
  import { EqualNot } from 'lucide'
  import DangerTags from '../lead/DangerTags.svelte'
  import { nameSubject } from '../referral/instruction'
  import { findStopId } from '../referral/standing'
  import { type Schemas, Tag, to } from '../shell/kit'
  import { abridgeStay, isSameName } from './names'
  import Portrait from './Portrait.svelte'
  import { findPresented } from './presented.svelte'
  import { queue } from './queue.svelte'
  import Released from './Released.svelte'
  import { findRowOrder, findTask, listDoubts, listFindings } from './tags'
  import { findGroup } from './triage'
  import { isSpecimen, listDangers } from './warnings'
  import { t } from './words'

  let { of: a, open = false }: { of: Schemas['Adjudication']; open?: boolean } = $props()
  const group = $derived(findGroup(a))
  const known = $derived(findPresented(findStopId(a)))
  const task = $derived(findTask(a))
  const leads = $derived(new Set(a.stop?.leads.map((lead) => lead.entry_id)).size)
</script>

<a class="entry" data-group={group} data-order={findRowOrder(a)} href={to('second', a.id)} aria-current={open ? 'true' : undefined}>
  <Portrait record={a} />
  <span class="about">
    <!-- Where nothing of the traveller is kept, as after a skipped lead, the row goes by what he was stopped for. -->
    <strong><bdi>{known.name || nameSubject(a)}</bdi></strong>
    <small>{[a.stop && `№\u00a0${a.stop.ticket}`, abridgeStay(a)].filter(Boolean).join(' · ')}</small>
    {#if known.name && !isSameName(known.name, a.entry_name)}<small><bdi>{nameSubject(a)}</bdi></small>{/if}
    <span class="tags">
      {#if task.text}<Tag tone={task.tone}>{task.text}</Tag>{/if}
      {#if group !== 'decided'}<DangerTags dangers={listDangers(a)} />{/if}
      {#each [...listFindings(a), ...listDoubts(a, queue.records)] as { text, tone }, i (i)}
        <Tag {tone} icon={tone === 'favour' ? EqualNot : undefined}>{text}</Tag>
      {/each}
      {#if leads > 1}<Tag tone="plain">{t('queue.leads', { n: leads })}</Tag>{/if}
      {#if isSpecimen(a)}<Tag tone="plain">{t('card.specimen')}</Tag>{/if}
    </span>
  </span>
</a>
{#if group === 'release'}<Released record={a} />{/if}

<style>
  a { display: flex; gap: .6rem; padding: var(--gap); border-radius: var(--radius); text-decoration: none; outline-offset: -3px; }
  a:hover { background: var(--back); }
  a[aria-current] { background: var(--calm-back); box-shadow: inset 3px 0 var(--main); }
  .about { flex: 1; min-width: 0; color: var(--ink); line-height: 1.25; overflow-wrap: anywhere; }
  strong { font-size: var(--text-small); }
  small { display: block; color: var(--soft); font-size: .8rem; }
  .tags :global(.tags) { display: contents; }
  .tags :global(.mark) { padding-inline: .45rem; font-size: .75rem; }
  /* In the narrow queue beside an open stop, the tags also take the room below the photo. */
  @media (min-width: 60rem) and (max-width: 99.99rem) {
    :global(.opened) .about > .tags { margin: .7rem 0 0 -3.1rem; }
  }
</style>
