// The country's tasks, as the node has worked them out.
import { List, ListChecks, Server } from 'lucide'
import { join } from '../lib/join'
import { t } from '../office/words'
import { advice, country, type Schemas, session } from '../shell/kit'
import { screens } from '../shell/screens'
import type { Task } from './task'

type NodeTask = Schemas['Task']
export type UnitKind = 'node' | 'post' | 'partner'

const icons = { node: Server, entries: List, setup: ListChecks } as Record<string, Task['icon']>
const findKind = ({ code }: NodeTask): string => (code === 'cut_off' ? 'node' : code.split('_')[0]!)

export const findTone = ({ level }: NodeTask): Task['tone'] => (level === 'danger' ? 'danger' : level === 'warning' ? 'warn' : 'calm')

/** Lists the tasks about the servers, the posts or the partners, or about one of them. The most urgent is first. */
export const listTasksOf = ({ tasks = [] }: Schemas['ClusterStatus'], kind: UnitKind, name?: string): NodeTask[] =>
  tasks.filter((task) => findKind(task) === kind && (!name || task.subject === name))

/** Returns the address of a task's page, if the reader may open it. */
function findLink({ code, page }: NodeTask): string | undefined {
  const screen = screens.find(({ at }) => at === page?.split('/')[0])
  if (!screen || !session.may(screen.may)) return undefined
  const onlyReads = page === 'entries/due' && !session.may('entries.write')
  return onlyReads ? `#/entries/${code === 'entries_ending' ? 'ending' : 'review'}` : `#/${page}`
}

/** Makes the rows of Today. A server, a post or a partner has one, about its worst problem. */
export function listCountryTasks(status: Schemas['ClusterStatus']): Task[] {
  return (status.tasks ?? []).flatMap((task): Task[] => {
    const [kind, { subject = '' }] = [findKind(task), task]
    const [worst, ...others] = kind === 'node' || kind === 'post' || kind === 'partner' ? listTasksOf(status, kind, subject) : [task]
    if (task !== worst) return []
    const href = findLink(task)
    const title = kind === 'partner' ? advice(task.title).replace(subject, country(subject)) : advice(task.title)
    const words = [task.detail, task.remedy].map((text) => text && advice(text))
    const note = join(...words, task.page && !href && t('today.fix.admin'), others.length > 0 && t('today.others', { n: others.length }))
    const step = kind === 'setup' ? task.code.split('_')[1] : undefined
    return [{ tone: findTone(task), title, note, href, icon: icons[kind], step }]
  })
}
