// The travellers at the posts, and what the second line has still to look at.
import { type Schemas, t, to } from '../office/kit'
import { compareUrgency, findGroup, findStart, groups, isDangerous } from '../stop/triage'
import type { Task } from './task'
import type { Present } from './units'

type Adjudication = Schemas['Adjudication']

/** How many of those who merely wait are shown, and how many records to review. */
const mostShown = 3

/** Lists who is at a post, by the queue or else by the owner's stops. It returns undefined without either. */
export function listPresent(cards?: Adjudication[], stops?: Schemas['StopList']): Present[] | undefined {
  if (cards) return cards.filter((a) => a.stop?.at_post).map((a) => ({ post: a.post ?? '', isHeld: !!a.stop?.held, since: findStart(a) }))
  // A traveller has a row for each of his warrants.
  const atHome = stops?.items.filter((stop) => !stop.partner && stop.outcome !== 'handed_over')
  const once = atHome?.filter((stop, i) => !stop.ticket || atHome.findIndex((other) => other.ticket === stop.ticket) === i)
  return once?.map((stop) => ({ post: stop.post ?? '', isHeld: stop.held, since: Date.parse(stop.since ?? stop.at) }))
}

/** Lists the queue's open rows in its order. told are the tickets of prisoners whom a task about their person names already. */
export function listTravellerTasks(cards: Adjudication[], day: Schemas['Today'] | undefined, told: string[]): Task[] {
  const tasks: Task[] = []
  let others = 0
  for (const group of groups.filter((one) => one !== 'decided')) {
    const canWait = group === 'waiting' || group === 'review'
    for (const [i, record] of cards.filter((a) => findGroup(a) === group).sort(compareUrgency).entries()) {
      const ticket = record.stop?.ticket ?? ''
      const isOverdue = day?.overdue?.includes(ticket)
      if (isOverdue) tasks.push({ record, tone: 'danger', title: t('today.overdue') })
      else if (group.startsWith('held') && told.includes(ticket)) continue
      else if (canWait && i >= mostShown && !(group === 'waiting' && isDangerous(record))) others++
      else tasks.push({ record, tone: canWait || group === 'held' ? 'warn' : 'danger', title: '' })
    }
  }
  return others ? [...tasks, { tone: 'warn', title: t('today.more', { n: others }), href: to('second') }] : tasks
}
