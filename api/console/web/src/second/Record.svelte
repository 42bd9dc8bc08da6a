<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { Schemas } from '../api'
  import { readEnding } from '../facts'
  import Problem from '../parts/Problem.svelte'
  import Verdict from '../parts/Verdict.svelte'
  import { to } from '../route.svelte'
  import { session } from '../session.svelte'
  import { findOverride } from '../standing'
  import { nameVerdict } from '../verdict.svelte'
  import { age, moment } from '../words.svelte'
  import CaseFacts from './CaseFacts.svelte'
  import Clearance from './Clearance.svelte'
  import Entry from './Entry.svelte'
  import FollowUps from './FollowUps.svelte'
  import Handover from './Handover.svelte'
  import { nameAccount, nameStatus } from './names'
  import Notices from './Notices.svelte'
  import { opened } from './record.svelte'
  import ReportedDocument from './ReportedDocument.svelte'
  import Review from './Review.svelte'
  import Traveller from './Traveller.svelte'
  import { findAction, findGroup } from './triage'
  import { t } from './words'

  // place changes when somebody says something: then it is read again.
  let { id, place }: { id: string; place: string | undefined } = $props()
  const one = untrack(() => opened(id)) // each id has a component of its own
  const a = $derived(one.record)
  const verdicts = $derived(a?.instruction?.verdicts ?? [])
  const isOpen = $derived(verdicts.includes('confirmed'))
  const isReviewed = $derived(!isOpen && Boolean(findOverride(a) || readEnding(a) || a?.attention === 'dismissed'))
  const decides = $derived(session.may('verdicts.decide') && !one.mustLookAgain)
  const mine = (s: Schemas['VerdictStep']) => s.by === session.me?.id
  const who = (s: Schemas['VerdictStep']) => (mine(s) ? t('record.you') : `${t(`record.role.${s.role}`)} ${nameAccount(s.by, s.by_login)}`)

  /** On a phone the record begins at the top, so that the faces are in view with the warnings. */
  function begin(title: HTMLElement) {
    title.focus()
    if (matchMedia('(max-width: 30rem)').matches) title.scrollIntoView()
  }

  // A change of the entry is not in the stream.
  const rereadEvery = 20_000
  onMount(() => {
    const timer = setInterval(() => session.reachable && !document.hidden && one.read(), rereadEvery)
    return () => clearInterval(timer)
  })
  const version = $derived(session.reachable && `${place ?? id} ${session.me?.stamp.connected}`)
  $effect(() => {
    if (version) void one.read() // also what could not be read while the link was down
  })
</script>

<article class="record" aria-labelledby="record-title">
  <Problem of={one.problem} />
  {#if a}
    <h2 id="record-title" tabindex="-1" {@attach begin}>
      {t('record.title', { post: a.post || t('status.nopost'), time: moment(a.searched_at) })}
    </h2>
    <Notices {one} record={a} />
    <p>
      <strong>{a.instruction?.order === 'confirm' ? t('queue.awaits') : nameStatus(a)}</strong>
      <span class="hint">
        · {t('record.role.officer')} {nameAccount(a.searched_by, a.searched_by_login)}
        {#if findGroup(a) === 'waiting' && !a.discreet}· {t('queue.since', { age: age(session.nodeNow - Date.parse(a.searched_at)) })}{/if}
      </span>
      {#if a.unsent}<span class="mark">{t('queue.unsent')}</span>{/if}
    </p>
    {#if a.attention === 'skipped'}<p>{t(a.unsettled ? 'attention.question.help' : 'attention.skipped.help')}</p>
    {:else if a.unsettled && isOpen}<p><strong>{t('lead.title.unsettled')}.</strong> {t('record.unsettled')}</p>{/if}
    {#if decides && isReviewed}<Review {one} record={a} />{/if}

    {#if a.document}<ReportedDocument report={a.document} />
    {:else if one.entry}<Entry entry={one.entry} ended={!findAction(a)} brief />
    {:else}
      {@const action = findAction(a)}
      {#if a.entry_name}<h3 class="name"><bdi>{a.entry_name}</bdi></h3>{/if}
      {#if action}<p class="action">{t(`action.${action}`)}</p>{/if}
    {/if}
    <Traveller {one} record={a} />
    {#if one.entry}<CaseFacts entry={one.entry} />{/if}

    {#if one.mustLookAgain}<p class="problem">{t('changed.above')}</p>{/if}
    {#if decides && verdicts.length && !isReviewed}
      <Verdict form={one.verdict} second decided={!isOpen} onDocument={!!a.document} />
    {/if}
    {#if a.instruction?.measures?.length || a.follow_ups?.length}<FollowUps {one} record={a} />{/if}
    {#if decides && a.instruction?.can_print}<Handover {one} />{/if}
    {#if a.instruction?.can_clear || a.clearance}<Clearance {one} />{/if}

    <h3>{t('record.steps')}</h3>
    {#if a.steps.length}
      <ol class="steps">
        {#each a.steps as s, i (i)}
          <li>
            <strong class:void={s.void}>{nameVerdict(s.verdict, !!a.document)}</strong>
            {#if s.grounds?.length}<span>{s.grounds.map((g) => t(`ground.${g}`)).join(' · ')}</span>{/if}
            <span class="hint">{who(s)}, {t('queue.at', { post: s.post || t('status.nopost'), time: moment(s.at) })}</span>
            {#if s.note}<span class="note">« <bdi>{s.note}</bdi> »</span>{/if}
            {#if s.kept}<span class="mark">{t('record.kept')}</span>{/if}
            {#if s.void}<span class="mark">{t('record.void')}</span>
            {:else if s.late}<span class="mark">{t('record.late')}</span>{/if}
          </li>
        {/each}
      </ol>
    {:else}<p>{t('record.nobody')}</p>{/if}
    {#if session.may('evidence.export') && !a.document}
      <p><a class="button" href={to('log', `dossier/${id}`)}>{t('record.dossier')}</a></p>
    {/if}
    <p class="hint id">{t('lead.query')} {a.query_id}<br />{t('record.until', { time: moment(a.keep_until) })}</p>
  {:else if !one.problem}
    <p role="status">{t('app.starting')}</p>
  {/if}
</article>
