import type { IconNode } from 'lucide'
import type { Schemas } from '../lib/api'

/** One row of Today: what is the case, what to do or who can, and where. A traveller's row is that of the queue. */
export type Task = {
  tone: 'danger' | 'warn' | 'calm' | 'good'
  title: string
  note?: string | undefined
  href?: string | undefined
  icon?: IconNode
  record?: Schemas['Adjudication']
  /** The step of the set-up, which a country can do without. */
  step?: string
}

const urgency = ['danger', 'warn', 'calm', 'good']

/** Puts the most urgent tasks first, and keeps the order of the others. */
export const sortTasks = (tasks: Task[]): Task[] => [...tasks].sort((a, b) => urgency.indexOf(a.tone) - urgency.indexOf(b.tone))
