// Which of the verdicts and measures that the node takes a page offers, and where.
import { DoorOpen, Footprints, Handshake, type IconNode, Lock, Printer, UserRoundX } from 'lucide'
import type { Standing } from '../referral/standing'
import { type Schemas, session } from '../shell/kit'
import type { MenuItem } from '../ui/menu'
import type { Choice } from './followup.svelte'
import { findMeasure } from './steps'
import { t } from './words'

type Adjudication = Schemas['Adjudication']

export const choiceIcons: Record<Choice, IconNode> = {
  arrested: Lock, refused: UserRoundX, handed_over: Handshake, released: DoorOpen, escaped: Footprints, print: Printer,
}

/** Reports whether a record waits for a comparison. */
export const isUndecided = (record: Adjudication) => Boolean(record.instruction?.verdicts?.includes('confirmed'))

/** Reports whether the node takes the verdict of another person only once the record is open again. */
export function needsReopening({ status, instruction }: Adjudication): boolean {
  const verdicts = instruction?.verdicts ?? []
  return status === 'confirmed' && verdicts.includes('possible') && !verdicts.includes('not_same_person')
}

/** Reports whether the reader's own confirmation is the one that waits for a second. After a dissent he may uphold it. */
export function hasConfirmed({ awaits, steps, instruction }: Adjudication): boolean {
  const last = steps.filter((step) => !step.late && !step.void).at(-1)
  return awaits && !instruction?.has_dissent && last?.verdict === 'confirmed' && last.by === session.me?.id
}

/** Lists the verdicts that would change a record, in the order of their keys. */
export function listVerdicts(record: Adjudication): Schemas['Verdict'][] {
  const taken = record.instruction?.verdicts ?? []
  const offers = {
    confirmed: taken.includes('confirmed') && !hasConfirmed(record),
    not_same_person: needsReopening(record) || (taken.includes('not_same_person') && record.status !== 'not_same_person'),
    inconclusive: taken.includes('inconclusive') && record.status === 'possible',
  }
  return (['confirmed', 'not_same_person', 'inconclusive'] as const).filter((verdict) => offers[verdict])
}

/** Reports whether a traveller was handed over, released or refused. */
export const hasLeft = (record: Standing) => (findMeasure(record) ?? 'arrested') !== 'arrested'

/** Lists all that may be recorded or printed. A measure that is done is not offered again, but a person may be handed on. */
export function listChoices(record: Standing): Choice[] {
  const offer = session.may('verdicts.give') ? record.instruction : undefined
  const measures = offer?.measures?.filter((measure) => measure === 'handed_over' || measure !== findMeasure(record)) ?? []
  return [...measures, ...(offer?.can_print ? ['print' as const] : []), ...(offer?.takes_escape ? ['escaped' as const] : [])]
}

/** Reports whether the order is to ask somebody first. His answer decides, so the page suggests no measure. */
export const mustAsk = ({ instruction }: Standing) => instruction?.order === 'call_owner' || instruction?.order === 'check_validity'

/** Lists the choices that take a stop on from where it is, the usual one first. */
export function listNextChoices(record: Standing): Choice[] {
  const keep = (...wanted: Choice[]) => listChoices(record).filter((choice) => wanted.includes(choice))
  const order = record.instruction?.order
  if (order === 'release') return keep('released')
  if (record.status === 'possible' || order === 'confirm') return []
  if (findMeasure(record) === 'handed_over') return mustAsk(record) ? keep('handed_over', 'print') : keep('print')
  if (hasLeft(record)) return []
  const against = keep('arrested', 'refused', 'handed_over')
  return mustAsk(record) || (!against.length && order === 'act') ? [...against, ...keep('released')] : against
}

/** Reports whether a choice does the traveller no harm, and so needs no fresh look at the entry. */
export const isHarmless = (choice: Choice) => choice === 'released' || choice === 'escaped'

export function nameChoice(choice: Choice, record: Standing): string {
  if (choice === 'print') return t('handover.print')
  return t(choice === 'handed_over' && findMeasure(record) === choice && !mustAsk(record) ? 'follow.do.handed_on' : `follow.do.${choice}`)
}

/** Makes the menu's items of the choices that are not the next step. */
export function listRareChoices(record: Standing, choose: (choice: Choice) => void, isStale = false): MenuItem[] {
  const rare = listChoices(record).filter((choice) => !listNextChoices(record).includes(choice) && (!isStale || isHarmless(choice)))
  return rare.map((choice) => ({
    label: nameChoice(choice, record),
    icon: choiceIcons[choice],
    cost: t(isHarmless(choice) || choice === 'print' ? `follow.cost.${choice}` : 'follow.cost'),
    run: () => choose(choice),
  }))
}
