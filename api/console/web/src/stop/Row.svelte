<!-- One traveller in a list: his photo, his name, his ticket, post and time, and tags. -->
<script lang="ts">
  import { EqualNot } from 'lucide'
  import DangerTags from '../lead/DangerTags.svelte'
  import { nameSubject } from '../referral/instruction'
  import { findStopId } from '../referral/standing'
  import { colon, type Schemas, Tag, to } from '../shell/kit'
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
  const subject = $derived(a.entry_name && !a.document ? t('lead') + colon() + a.entry_name : nameSubject(a))
  const leads = $derived(new Set(a.stop?.leads.map((lead) => lead.entry_id)).size)
</script>

<a class={['entry', { faceless: !known.photo }]} data-group={group} data-order={findRowOrder(a)} href={to('second', a.id)}
  aria-current={open ? 'true' : undefined}>
  <Portrait record={a} />
  <span class="about">
    <strong><bdi>{known.name || t('nav.search')}</bdi></strong>
    <small>{[a.stop && `№\u00a0${a.stop.ticket}`, abridgeStay(a)].filter(Boolean).join(' · ')}</small>
    {#if !known.name || !isSameName(known.name, a.entry_name)}<small><bdi>{subject}</bdi></small>{/if}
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
  /* In the narrow queue beside an open stop, only the name stands beside the photo, and no figure stands in for one. */
  @media (min-width: 60rem) and (max-width: 99.99rem) {
    :global(.opened) a { display: grid; grid-template-columns: auto 1fr; align-items: center; gap: .15rem 0; }
    :global(.opened) .about { display: contents; }
    :global(.opened) :is(small, .tags) { grid-column: 1 / 3; margin: 0; }
    :global(.opened a.entry > :first-child) { margin-inline-end: .6rem; }
    :global(.opened a.entry.faceless > :first-child) { width: 0; height: 1px; margin: 0; visibility: hidden; }
  }
</style>
