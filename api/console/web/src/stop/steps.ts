// The steps of a stop, and the one that it has reached.
import { readFacts } from '../referral/facts'
import { isRaised, type Standing } from '../referral/standing'

export type Step = 'compare' | 'confirm' | 'measure' | 'handover' | 'release' | 'escape'
/** reached counts from 0, and equals the number of steps once the stop is over. */
export type Progress = { steps: Step[]; reached: number }

/** The actions that one person's word is enough for. */
const lightActions = ['locate', 'discreet_check', 'inquiry_check']

/** Returns the measure that says where a traveller is now. */
export const findMeasure = (record: Standing) => (record.stop ? record.stop.measure : record.measure)

function listUsualSteps(record: Standing): Step[] {
  const action = readFacts(record)?.action ?? 'withheld'
  const isInCustody = findMeasure(record) === 'arrested' || findMeasure(record) === 'handed_over'
  const mayArrest = !record.document && (action === 'arrest' || action === 'withheld')
  const hasHandover = mayArrest || isInCustody || record.instruction?.measures?.includes('handed_over')
  const needsTwo = record.awaits || isInCustody || !lightActions.includes(action)
  return ['compare', ...(needsTwo ? ['confirm' as const] : []), 'measure', ...(hasHandover ? ['handover' as const] : [])]
}

export function findProgress(record: Standing): Progress {
  const steps = listUsualSteps(record)
  const measure = findMeasure(record)
  const isConfirmed = record.status === 'confirmed'
  const mustRelease = record.instruction?.order === 'release' && measure !== 'released'
  const reach = (step: Step) => ({ steps, reached: steps.indexOf(step) })
  if (record.status === 'possible' && !mustRelease) return reach(record.awaits ? 'confirm' : 'compare')
  if (isRaised(record)) return reach(steps.includes('confirm') ? 'confirm' : 'compare')
  if (!isConfirmed && !mustRelease && record.stop?.at_post) return { steps: ['compare'], reached: 1 } // Another lead keeps him.
  if (!isConfirmed || mustRelease || measure === 'released') {
    const hasEscaped = record.view?.custody?.filter((step) => !step.in_error).at(-1)?.follow_up.escaped
    const passed = steps.slice(0, isConfirmed ? steps.indexOf('measure') : 1)
    return { steps: [...passed, hasEscaped ? 'escape' : 'release'], reached: passed.length + (mustRelease ? 0 : 1) }
  }
  if (!measure) return reach('measure')
  return measure === 'arrested' ? reach('handover') : { steps, reached: steps.length }
}
