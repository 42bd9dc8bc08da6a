// What the country as a whole needs: after a theft or a restore, for partners, keys and backups, and for the list.
import { List } from 'lucide'
import { horizonDays } from '../list/review/horizon'
import { maxBackupAge } from '../upkeep/limits'
import { advice, moment, type Schemas, session, t, to } from '../office/kit'
import type { Task } from './task'

type Status = Schemas['ClusterStatus']

const only = (isNeeded: unknown, task: Task): Task[] => (isNeeded ? [task] : [])
const link = (permission: string, at: string, id = '') => (session.may(permission) ? to(at, id) : undefined)

/** Counts the own entries that are drafts, due for review, about to end or unable to raise a lead. */
function checkEntries({ deadlines, alerts, home }: Status): Task[] {
  if (home || !session.may('entries.read')) return []
  const mayWrite = session.may('entries.write')
  const counts = [
    ['ran_out', deadlines?.ran_out, mayWrite ? 'due' : 'review'],
    ['drafts', deadlines?.drafts, 'drafts'],
    ['overdue', deadlines?.review_overdue, mayWrite ? 'due' : 'review'],
    ['review', deadlines?.review_due_soon, mayWrite ? 'due' : 'review'],
    ['ending', deadlines?.ending_soon, mayWrite ? 'due' : 'ending'],
    ['never', alerts?.own.never, 'indistinct'],
    ['document', alerts?.own.with_document, 'indistinct'],
    ['displaced', alerts?.displaced, 'displaced'],
  ] as const
  const note = mayWrite ? undefined : t('today.fix.admin')
  const tasks = counts.flatMap(([kind, n = 0, page]) => only(n, {
    tone: kind === 'ran_out' ? 'warn' : 'calm', icon: List, title: t(`today.entries.${kind}`, { n, days: horizonDays }), note,
    href: to('entries', page),
  }))
  return [...tasks, ...only(mayWrite && !(deadlines && alerts), { tone: 'calm', icon: List, title: t('today.entries.uncounted') })]
}

export function listUpkeep(status: Status, day?: Schemas['Today']): Task[] {
  const { home, last_backup: backup, node: { name }, recovery_tasks: afterRestore, exports = [], thefts = [] } = status
  const advised = (words: Schemas['Advice'], href?: string, isUrgent = false): Task =>
    ({ tone: isUrgent ? 'danger' : 'warn', title: advice(words), href })
  return [
    ...thefts.map(({ machine }): Task => ({ tone: 'danger', title: t('theft.title', { name: machine }), href: to('nodes') })),
    ...only(afterRestore?.length, { tone: 'danger', title: t('recovery.title'), href: to('nodes') }),
    ...(day?.partner_tasks ?? []).map(({ kind, text }) => advised(text, link('cluster.manage', 'partners'), kind === 'unsent')),
    ...only(home && !home.supervisors, { tone: 'warn', title: t('today.supervisors.here'), note: t('today.supervisors.ask') }),
    ...only(status.face_search?.on === false, { tone: 'warn', title: t('today.faces.off'), href: to('nodes', 'faces') }),
    ...(status.incidents ?? []).map(({ title, due, late }): Task =>
      ({ tone: late ? 'danger' : 'warn', title, note: t('today.incident', { at: moment(due) }), href: link('incidents.read', 'cases') })),
    ...only(status.certificate_problem, { tone: 'warn', title: t('today.certificate', { name }), note: t('today.fix.certificate') }),
    ...(status.expiries ?? []).map((end) => advised(end.advice, undefined, end.ended)),
    ...(status.service_flags ?? []).map((flag) => advised(flag.advice, to('accounts'))),
    ...(status.access_warnings ?? []).map((words) => advised(words, to('accounts'))),
    ...(session.may('cluster.manage') ? status.setup_tasks ?? [] : []).map((words) => advised(words)),
    // A node does not know the backups of the others.
    ...only(session.may('cluster.manage') && (backup?.age_s ?? Infinity) > maxBackupAge,
      { tone: 'warn', title: t('today.backup.none', { name }), note: t('today.fix.backup'), href: to('nodes', 'backup') }),
    ...checkEntries(status),
    ...only(exports.length,
      { tone: 'calm', title: t('today.exports', { n: exports.length }), href: link('entries.read', 'entries', 'state') }),
  ]
}
