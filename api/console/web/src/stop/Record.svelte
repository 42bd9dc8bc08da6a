<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import Verdict from '../lead/Verdict.svelte'
  import type { Schemas } from '../lib/api'
  import { advice, colon, moment } from '../lib/words.svelte'
  import { readEnding } from '../referral/facts'
  import { nameSubject } from '../referral/instruction'
  import { findOverride } from '../referral/standing'
  import Who from '../referral/Who.svelte'
  import { to } from '../shell/route.svelte'
  import Problem from '../ui/Problem.svelte'
  import Absent from './Absent.svelte'
  import CaseFacts from './CaseFacts.svelte'
  import Clearance from './Clearance.svelte'
  import { findFaceLine } from './comparison'
  import Entry from './Entry.svelte'
  import FollowUps from './FollowUps.svelte'
  import { describeStay, nameAccount, nameStep } from './names'
  import Notices from './Notices.svelte'
  import { opened } from './record.svelte'
  import ReportedDocument from './ReportedDocument.svelte'
  import Review from './Review.svelte'
  import { scrollToTraveller } from './scroll'
  import Split from './Split.svelte'
  import Traveller from './Traveller.svelte'
  import { findAction } from './triage'
  import Warrants from './Warrants.svelte'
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

  const order = $derived(`${a?.instruction?.order} ${a?.stop?.instruction.order}`)

  /** Reports whether a traveller was referred, and nothing shows that anybody has seen him. */
  function mayBeAbsent(record: Schemas['Adjudication']): boolean {
    const isOnlyReferred = record.steps.length > 0 && record.steps.every((step) => step.verdict !== 'confirmed')
    return isOnlyReferred && !record.view?.custody?.length && !findFaceLine(record, one.evidence)
  }

  /** Brings the traveller to the top of the screen, with his warnings and each new order. */
  function begin(title: HTMLElement) {
    void order
    title.focus({ preventScroll: true })
    scrollToTraveller(title)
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

{#snippet followUps(record: Schemas['Adjudication'])}
  <FollowUps {record} form={one.followUp} isStale={one.mustLookAgain} version={one.correction.saves} />
{/snippet}

<article class="record" aria-labelledby="record-title">
  <Problem of={one.problem} />
  {#if a}
    <h2 id="record-title" tabindex="-1" {@attach begin}>
      <Who record={a} note={describeStay(a)} fetches={false} />
    </h2>
    <Notices {one} record={a} />
    {#if decides}<Split {one} record={a} />{/if}
    {#if a.document}<ReportedDocument report={a.document} />{/if}
    {#if !isOpen}{@render followUps(a)}{/if}
    {#if a.attention === 'skipped'}<p>{a.instruction && advice(a.instruction.advice)}</p>
    {:else if a.unsettled && isOpen}<p><strong>{t('lead.title.unsettled')}.</strong> {t('record.unsettled')}</p>{/if}
    {#if decides && isReviewed}<Review {one} record={a} />{/if}

    {#if one.entry}<Entry entry={one.entry} ended={!isOpen || !findAction(a)} brief />
    {:else if !a.document}
      {@const action = isOpen && findAction(a)}
      {#if a.entry_name}<h3 class="name">{nameSubject(a)}</h3>{/if}
      {#if action}<p>{t('card.action')}{colon()}<strong>{t(`action.${action}`)}</strong></p>{/if}
    {/if}
    <Traveller {one} record={a}>
      {#if one.mustLookAgain}<p class="problem">{t('changed.above')}</p>{/if}
      {#if decides && verdicts.length && !isReviewed}
        <Verdict form={one.verdict} second allowed={verdicts} onDocument={!!a.document} />
      {/if}
      {#if decides && isOpen && mayBeAbsent(a)}<Absent form={one.verdict} />{/if}
    </Traveller>
    <Warrants view={a.view} />
    {#if one.entry}<CaseFacts entry={one.entry} />{/if}
    {#if isOpen}{@render followUps(a)}{/if}
    {#if a.instruction?.can_clear || a.clearance}<Clearance {one} />{/if}

    <h3>{t('record.steps')}</h3>
    {#if a.steps.length}
      <ol class="steps">
        {#each a.steps as s, i (i)}
          <li>
            <strong class:void={s.void}>{nameStep(s, !!a.document)}</strong>
            {#if s.grounds?.length}<span>{s.grounds.map((g) => t(`ground.${g}`)).join(' · ')}</span>{/if}
            <span class="hint">{who(s)}, {t('queue.at', { post: s.post || t('status.nopost'), time: moment(s.at) })}</span>
            {#if s.note}<span class="note">« <bdi>{s.note}</bdi> »</span>{/if}
            {#if s.kept}<span class="mark">{t('record.kept')}</span>{/if}
            {#if s.void}<span class="mark">{t(s.given_on ? 'record.void.linked' : 'record.void')}</span>
            {:else if s.dissents}<span class="mark">{t('record.dissents')}</span>
            {:else if s.late && !s.splits}<span class="mark">{t('record.late')}</span>{/if}
          </li>
        {/each}
      </ol>
    {:else}<p>{t('record.nobody')}</p>{/if}
    {#if session.may('evidence.export') && !a.document}
      <p><a class="button" href={to('log', `dossier/${id}`)}>{t('record.dossier')}</a></p>
    {/if}
    {#if a.unsent}<p class="mark">{t('queue.unsent')}</p>{/if}
    <p class="hint id">
      {t('record.role.officer')} {nameAccount(a.searched_by, a.searched_by_login)} · {t('lead.query')} {a.query_id}<br />
      {t('record.until', { time: moment(a.keep_until) })}
    </p>
  {:else if !one.problem}
    <p role="status">{t('app.starting')}</p>
  {/if}
</article>
