import { ArrowRight, CircleQuestionMark, type IconNode, TriangleAlert, Users } from 'lucide'
import type { Tone } from '../ui/tone'
import type { State } from './passenger.svelte'

/** The icon and the tone of a passenger's state, in a row and in the banner. */
export const looks: Record<Exclude<State, 'warned' | 'none'>, [IconNode, Tone]> = {
  ordered: [TriangleAlert, 'danger'],
  refer: [TriangleAlert, 'danger'],
  not_screened: [TriangleAlert, 'warn'],
  need_more: [CircleQuestionMark, 'calm'],
  waiting: [Users, 'calm'],
  done: [ArrowRight, 'plain'],
}
