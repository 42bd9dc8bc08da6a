import { Check, CircleQuestionMark, DoorOpen, EqualNot, type IconNode, Phone, TriangleAlert, Users } from 'lucide'
import type { Tone } from '../ui/tone'
import type { Stage } from './standing'

/** The icon and the tone of each stage. One that is missing has the sign of a warning, and the tone of its order. */
export const looks: Partial<Record<Stage, [IconNode, Tone]>> = {
  release: [DoorOpen, 'good'],
  call_owner: [Phone, 'warn'],
  confirm: [Users, 'calm'],
  compare_again: [Users, 'calm'],
  awaits: [Users, 'calm'],
  disputed: [Users, 'warn'],
  confirmed: [TriangleAlert, 'danger'],
  not_same_person: [EqualNot, 'good'],
  inconclusive: [CircleQuestionMark, 'calm'],
  closed: [Check, 'calm'],
}
