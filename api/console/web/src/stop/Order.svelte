<!-- The one banner of a stop: what to do now. -->
<script lang="ts">
  import { ArrowRight, EyeOff, ScanFace } from 'lucide'
  import { readFacts } from '../referral/facts'
  import { wordInstruction } from '../referral/instruction'
  import { looks } from '../referral/looks'
  import { findOverride, readStage } from '../referral/standing'
  import { advice, Banner, Icon, moment, type Schemas, session, to } from '../shell/kit'
  import { isAbsent, isLedByOther, nameOrder, nameStatus } from './names'
  import { listVerdicts } from './offers'
  import { findMeasure } from './steps'
  import { t } from './words'

  type Words = { heading: string; text: string }
  let { record }: { record: Schemas['Adjudication'] } = $props()
  const { instruction, stop } = $derived(record)
  const now = $derived(readFacts(record))
  const told = $derived(instruction ? advice(instruction.advice) : '')
  const stage = $derived(record.awaits && !findOverride(record) ? 'awaits' : readStage(record))
  const look = $derived(stage === 'possible' ? ([record.discreet ? EyeOff : ScanFace, 'calm'] as const) : looks[stage])
  const contact = $derived(stage === 'call_owner' && (now?.contact || now?.owner))
  const isFree = $derived(stage === 'not_same_person' && stop && !stop.at_post && !stop.measure)
  const mayConfirm = $derived(session.may('verdicts.decide') && listVerdicts(record).includes('confirmed'))

  function wordComparison(): Words {
    const title = instruction ? advice(instruction.title) : nameStatus(record)
    if (record.attention === 'skipped') return { heading: nameStatus(record), text: told }
    const isReadersTurn = record.awaits && mayConfirm && !instruction?.has_dissent
    if (isReadersTurn) return { heading: t('decision.awaits'), text: t('order.confirm.text') }
    if (record.awaits) return { heading: title, text: instruction?.has_dissent && instruction.notice ? advice(instruction.notice) : told }
    if (record.discreet) return { heading: record.minor ? t('queue.minor') : title, text: told }
    if (now?.unknown || now?.may_have_expired || instruction?.order !== 'decide') return { heading: title, text: told }
    if (record.unsettled) return { heading: t('lead.title.unsettled'), text: t('record.unsettled') }
    const heading = session.may('verdicts.decide') ? t(record.document ? 'order.examine' : 'order.compare') : title
    return { heading, text: t(record.document ? 'referred.examine' : 'order.compare.text') }
  }

  function wordHit(action: Schemas['Action']): Words {
    if (findMeasure(record) !== 'arrested') return { heading: t(`action.${action}`), text: told }
    const arrest = record.view?.custody?.find(({ in_error, follow_up }) => !in_error && follow_up.measure === 'arrested')
    return { heading: t('order.hand_over'), text: arrest ? t('order.arrested', { time: moment(arrest.follow_up.at) }) : '' }
  }

  const { heading, text } = $derived.by((): Words => {
    if (findOverride(record)) return wordInstruction(record)
    if (record.status === 'possible') return wordComparison()
    if (instruction?.order === 'act' && instruction.action) return wordHit(instruction.action)
    return isAbsent(record) || record.object ? { heading: nameStatus(record), text: told } : wordInstruction(record)
  })
</script>

{#if stop && isLedByOther(record)}
  <Banner order="other_lead" isAlert>
    <h3>{nameOrder(stop)}</h3>
    <a class="button" href={to('second', stop.record_id)}>{t('record.leading')}<Icon of={ArrowRight} /></a>
  </Banner>
{:else}
  <Banner order={instruction?.order === 'act' ? 'act' : findOverride(record)} icon={look?.[0]} tone={look?.[1]} isAlert>
    <h3>{heading}</h3>
    {#if stop && isFree}<p><b>{t('order.free', { ticket: stop.ticket })}</b></p>{/if}
    {#if text}<p>{text}</p>{/if}
    {#if contact}<p><b>{t('card.contact', { contact: '' })}<bdi>{contact}</bdi></b></p>{/if}
  </Banner>
{/if}
