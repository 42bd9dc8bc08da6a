<!-- The second line's page of one stop. While it compares, the next step follows the comparison; afterwards it follows the order. -->
<script lang="ts">
  import { Info } from 'lucide'
  import { onDestroy, untrack } from 'svelte'
  import { nameSubject } from '../referral/instruction'
  import { findQuestion, findStopId } from '../referral/standing'
  import { Line, Problem, type Schemas, session } from '../shell/kit'
  import { AttachmentView } from './attachment.svelte'
  import { listRows } from './comparison'
  import Comparison from './Comparison.svelte'
  import Details from './Details.svelte'
  import Frame from './Frame.svelte'
  import Leads from './Leads.svelte'
  import { listMenuItems } from './menu'
  import { abridgeStay } from './names'
  import Next from './Next.svelte'
  import { isUndecided } from './offers'
  import Order from './Order.svelte'
  import { findPresented } from './presented.svelte'
  import { queue } from './queue.svelte'
  import type { Opened } from './record.svelte'
  import { scrollToTraveller } from './scroll'
  import Subject from './Subject.svelte'
  import { t } from './words'

  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const view = new AttachmentView()
  // No officer referred a discreet alert or a skipped lead, so neither has an attachment.
  const hasAttachment = $derived(!record.discreet && record.attention !== 'skipped' && session.may('verdicts.decide'))
  const photos = $derived([...(one.photo ? [{ url: one.photo.url, ofDocument: false }] : []), ...view.photos])
  // Alone under a green order, the listed face would seem to be that of the traveller who may go.
  const isRuledOut = $derived(record.status === 'not_same_person' && !record.attention && !photos.length)
  const faces = $derived((session.may('photos.read') && !isRuledOut && record.view?.photos) || [])
  const compares = $derived(isUndecided(record) || record.status === 'possible')
  const subject = $derived(nameSubject({ ...record, entry_name: one.entry?.names[0]?.full ?? record.entry_name }))
  const items = $derived(listMenuItems(one, record, view.found?.state === 'present'))
  const order = $derived([record.status, record.instruction?.order, record.stop?.instruction.order, record.stop?.measure].join())

  const read = () => void view.read(record)
  const changes = $derived([record.place, record.view?.evidence, one.entry?.revision, one.correction.saves])
  const version = $derived(hasAttachment && session.reachable && JSON.stringify(changes))
  $effect(() => {
    if (version) untrack(read)
  })
  $effect(() => {
    const traveller = view.found?.traveller
    untrack(() => {
      findPresented(findStopId(record)).remember(traveller)
      one.clearance.propose(traveller?.documents?.map((d) => d.number) ?? [])
    })
  })
  $effect(() => {
    one.attachedEvidence = view.found?.evidence
    one.attachedWarnings = view.found?.warnings?.filter(({ kind }) => kind === 'own_national')
  })
  $effect(() => {
    one.verdict.question = findQuestion(record, one.evidence)
  })
  // Each new order brings the traveller to the top of the screen, with his dangers.
  $effect(() => {
    void order
    const title = document.getElementById('record-title')!
    title.focus({ preventScroll: true })
    scrollToTraveller(title.closest('main')!)
  })
  onDestroy(() => view.close())
</script>

<Frame {record} screen="second" stay={abridgeStay(record)} {items} hasPhoto={photos.length > 0} ofPapers={one.attachedWarnings}>
  <Order {record} />
  <Problem of={one.problem} />
  {#if one.isHalfDenied && !one.verdict.sending}<div role="alert"><Line tone="warn">{t('deny.half')}</Line></div>{/if}
  {#if !compares}<Next {one} {record} attachment={view.found} />{/if}
  <Comparison {record} screen="second" {subject} known={queue.records} evidence={one.evidence} rows={listRows(view.found, one.entry)}
    {faces} {photos} isDecided={!compares} rule={record.rule}>
    <Problem of={view.problem} />
    <div role="status">
      {#if view.found && view.found.state !== 'present'}
        <Line icon={Info}>{t(view.found.lost ? 'traveller.lost' : `traveller.${view.found.state}`)}</Line>
      {:else if hasAttachment && !view.found && !view.problem}
        <Line icon={Info}>{t('app.starting')}</Line>
      {/if}
    </div>
    {#if view.problem || view.found?.state === 'absent' || view.found?.state === 'unreachable'}
      <button type="button" class="quiet" onclick={read}>{t('traveller.retry')}</button>
    {/if}
    {#if view.found?.original_in_error}<Line tone="warn">{t('wrong.marked')}</Line>{/if}
    <Subject {record} entry={one.entry} />
  </Comparison>
  {#if compares}<Next {one} {record} attachment={view.found} />{/if}
  <Leads {record} records={queue.records} />
  <Details {one} {record} {view} />
</Frame>
