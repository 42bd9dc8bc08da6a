<script lang="ts">
  import { Info } from 'lucide'
  import { onDestroy, untrack } from 'svelte'
  import Verdict from '../lead/Verdict.svelte'
  import Decision from '../referral/Decision.svelte'
  import EntryNow from '../referral/EntryNow.svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import { nameSubject, wordInstruction } from '../referral/instruction'
  import OtherLeads from '../referral/OtherLeads.svelte'
  import { createVerdict } from '../referral/referral'
  import { referrals } from '../referral/referrals.svelte'
  import { findLeading, findQuestion, findStopId, isRaised, readStage } from '../referral/standing'
  import { Banner, Line, Problem, type Schemas, session, to, wordBirths } from '../shell/kit'
  import { AttachmentView } from '../stop/attachment.svelte'
  import Comparison from '../stop/Comparison.svelte'
  import Custody from '../stop/Custody.svelte'
  import { FollowUpForm } from '../stop/followup.svelte'
  import Frame from '../stop/Frame.svelte'
  import Measures from '../stop/Measures.svelte'
  import { listRareChoices } from '../stop/offers'
  import { findPresented } from '../stop/presented.svelte'
  import { scrollToTraveller } from '../stop/scroll'
  import Actions from '../ui/Actions.svelte'
  import { addRootClass } from '../ui/rootclass'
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
  // Each list brings a new receipt. The photo keeps the first one, or it would be fetched again each time.
  let receipt = $state(opened.receipt)
  const hasFaces = $derived(isOpen && receipt && !readEnding(referral) && !form.isOutdated)
  const photos = $derived(isOpen ? view.photos : [])
  const rows = $derived((isOpen && view.found?.comparison) || [])
  const evidence = $derived((isAsked && view.found?.evidence) || record.view?.evidence)
  const items = $derived(listRareChoices(record, (choice) => followUp.choose(choice, record)))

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
  $effect(() => {
    form.question = findQuestion(referral, evidence)
  })
  $effect(() => addRootClass('shows-stop'))
  $effect(() => (isAsked ? addRootClass('fills-phone') : undefined))
  onDestroy(() => view.close())

  function begin(page: HTMLElement) {
    if (isAsked && view.found) scrollToTraveller(page)
  }
</script>

<div class="page" {@attach begin}>
  <Frame {record} screen="shift" stay={describeStay(referral)} {items} hasPhoto={photos.length > 0} fetches={!isAsked && !photos.length}>
    {#if answer}<Decision {answer} />{:else}<Banner icon={Info}><h1>{wordInstruction(record).heading}</h1></Banner>{/if}
    {#if request && request.id !== referral.id}
      <Actions><a class="button" href={to('shift', request.id)}>{t('notice.compare')}</a></Actions>
    {/if}
    {#if !isOpen}<Measures {record} form={followUp} />{/if}
    <Comparison {record} screen="shift" subject={nameSubject(isOpen ? opened : record)} known={referrals.items} {evidence} {rows}
      faces={hasFaces ? faces : []} {photos} {receipt} isDecided={!isOpen}>
      {#if isOpen && !rows.length && shown?.births?.length}
        <Line icon={Info}>{t('card.born', { dates: wordBirths(shown.births).join(' ; ') })}</Line>
      {/if}
      <Problem of={view.problem} />
      {#if isAsked && photos.every((photo) => photo.ofDocument) && !isRaised(record)}<Line icon={Info}>{t('shift.compare')}</Line>{/if}
      <OtherLeads {record} />
    </Comparison>
    {#if isOpen}
      <!-- A verdict may decide nothing, as against a confirmation. The node's notice then says what to do. -->
      {#if !answer}<EntryNow {record} />{/if}
      {#if form.answer || form.taken}
        <Verdict {form} allowed={isRaised(record) ? ['confirmed'] : undefined} onDocument={!!referral.document} compare={reopen} />
      {/if}
      <Measures {record} form={followUp} />
    {/if}
    <Custody steps={record.view?.custody} form={followUp} />
    <Actions><a class="button quiet" href={to('search')}>{t('shift.back')}</a></Actions>
  </Frame>
</div>

<style>
  .page { margin-top: calc(-1 * var(--gap)); }
  /* Both faces and the comparison stand side by side, which takes more room than the shift's list. */
  :global(.shows-stop #app main.shift) { max-width: 60rem; }
</style>
