<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import Photos from '../lead/Photos.svelte'
  import Verdict from '../lead/Verdict.svelte'
  import type { Schemas } from '../lib/api'
  import { wordBirths } from '../lib/words.svelte'
  import Decision from '../referral/Decision.svelte'
  import EntryNow from '../referral/EntryNow.svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import { nameSubject, wordInstruction } from '../referral/instruction'
  import OtherLeads from '../referral/OtherLeads.svelte'
  import { createVerdict } from '../referral/referral'
  import { referrals } from '../referral/referrals.svelte'
  import { findLeading, findQuestion, findStopId, isRaised, readStage } from '../referral/standing'
  import StopWarnings from '../referral/StopWarnings.svelte'
  import Who from '../referral/Who.svelte'
  import { to } from '../shell/route.svelte'
  import { AttachmentView } from '../stop/attachment.svelte'
  import Comparison from '../stop/Comparison.svelte'
  import { findFaceLine } from '../stop/comparison'
  import { FollowUpForm } from '../stop/followup.svelte'
  import FollowUps from '../stop/FollowUps.svelte'
  import { findPresented } from '../stop/presented.svelte'
  import { scrollToTraveller } from '../stop/scroll'
  import '../stop/second.css'
  import Problem from '../ui/Problem.svelte'
  import { describeStay } from './stay'
  import { t } from './words'

  // The officer's page of one traveller, on which he confirms or declines, and records what followed.
  // It takes a verdict only on the revision that it was opened with. reopen shows the present one.
  let { referral, reopen }: { referral: Schemas['Referral']; reopen: () => void } = $props()
  const opened = untrack(() => referral)
  const form = createVerdict(opened.entry_id, !!opened.document, opened.receipt ?? '')
  form.joined = opened
  const shown = readFacts(opened)
  form.revision = shown?.revision
  const faces = (opened.view ? opened.view.photos : shown?.faces?.map((face_id) => ({ entry_id: opened.entry_id, face_id }))) ?? []
  form.hasPhoto = faces.length > 0
  const followUp = new FollowUpForm(referrals)
  const view = new AttachmentView()
  const isOpen = $derived(form.status === 'possible' || (isRaised(form.record) && Boolean(referral.receipt)))
  const isAsked = $derived(isOpen && Boolean(referral.receipt))
  // Once this lead is decided, the page is about the one that gives the traveller's order.
  const record = $derived(isOpen ? (form.record ?? referral) : findLeading(form.record ?? referral, referrals.items))
  const answer = $derived(isOpen ? form.answer : readStage(record) !== 'possible' && record)
  const request = $derived(isAsked ? undefined : referrals.findRequest(record))
  const probe = $derived(view.photos.find((photo) => !photo.ofDocument)?.url)
  // Each list brings a new receipt. The photo keeps the first one, or it would be fetched again each time.
  let receipt = $state(opened.receipt)
  $effect(() => {
    receipt ??= referral.receipt
  })
  $effect(() => {
    // The node shows an officer only the travellers who are kept at his post.
    if (isAsked && opened.stop?.at_post && session.reachable) untrack(() => void view.read(referral))
  })
  $effect(() => {
    const traveller = view.found?.traveller
    untrack(() => findPresented(findStopId(referral)).remember(traveller))
  })
  const evidence = $derived((isAsked && view.found?.evidence) || record.view?.evidence)
  $effect(() => {
    form.question = findQuestion(referral, evidence)
  })
  onDestroy(() => view.close())

  function begin(page: HTMLElement) {
    if (isAsked && view.found) scrollToTraveller(page)
  }
</script>

<article class="record" {@attach begin}>
  <Who {record} note={describeStay(referral)} fetches={!isAsked} />
  <StopWarnings {record} />
  <Evidence persons={evidence} />
  {#if answer}<Decision {answer} />{:else}<h1>{wordInstruction(record).heading}</h1>{/if}
  <h2 class="name">{nameSubject(isOpen ? opened : record)}</h2>
  <OtherLeads {record} />
  {#if isOpen}
    <div class="beside" class:comparing={isAsked && !form.verdict && !form.taken}>
      {#if receipt && faces.length && !readEnding(referral) && !form.isOutdated}
        <Photos {faces} {receipt} {probe} others={probe ? [] : view.photos} />
      {/if}
      {#if view.found?.comparison?.length}<Comparison rows={view.found.comparison} face={findFaceLine(referral, evidence)} />
      {:else if shown?.births?.length}<p>{t('card.born', { dates: wordBirths(shown.births).join(' ; ') })}</p>{/if}
      <Problem of={view.problem} />
      {#if isAsked && !probe && !isRaised(record)}<p>{t('shift.compare')}</p>{/if}
      <!-- A verdict may decide nothing, as against a confirmation. The node's notice then says what to do. -->
      {#if !answer}<EntryNow {record} />{/if}
      {#if form.answer || form.taken}
        <Verdict {form} allowed={isRaised(record) ? ['confirmed'] : undefined} onDocument={!!referral.document} compare={reopen} />
      {/if}
    </div>
  {/if}
  {#if request && request.id !== referral.id}<a class="button" href={to('shift', request.id)}>{t('notice.compare')}</a>{/if}
  <FollowUps {record} form={followUp} />
</article>
<a class="button" href={to('search')}>{t('shift.back')}</a>

<style>
  article { margin-bottom: .6rem; }
  article h2.name { margin: .3rem 0; }
  @media (min-width: 44rem) {
    .beside { display: grid; grid-template-columns: 2fr 3fr; gap: 0 .8rem; align-items: start; }
    .beside > :global(.verdict), .beside > :global(.entry-note) { grid-column: 1 / -1; }
  }
  @media (max-width: 30rem) {
    article { margin-inline: -.6rem; padding-top: .4rem; }
  }
</style>
