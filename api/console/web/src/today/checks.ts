// Turns the cluster's status into what somebody has to do.
import { session } from '../account/session.svelte'
import type { Schemas } from '../lib/api'
import { advice, age, country, moment } from '../lib/words.svelte'
import { horizonDays } from '../lists/review/horizon'
import { t } from '../office/words'
import { listServiceFlags } from '../settings/accounts/flags'
import { to } from '../shell/route.svelte'
import { maxBackupAge, maxListAge } from '../machines/limits'
import { describeProblems } from '../machines/problems'
import type { Item } from './item'

type Status = Schemas['ClusterStatus']

const reportLink = (level: Item['level'], text: string): Item => ({ level, text, note: t('today.fix.link'), href: to('nodes') })

function checkNodes(status: Status, day?: Schemas['Today']): Item[] {
  const items = status.members.flatMap(({ id, name, reachable, diverged, list_age_ms: listAge = 0 }) => {
    if (diverged) return reportLink('bad', t('today.node.diverged', { name }))
    if (id === status.node.id) {
      return status.stamp.connected ? [] : reportLink('bad', t('today.node.cut', { name, age: age(status.stamp.age_ms) }))
    }
    // The status says nothing of a member that this node has never heard, but the count has just tried it.
    const uncounted = day?.missing.some((gap) => gap.name === name && gap.reason === 'unreachable')
    if (reachable === false || uncounted) return reportLink('bad', t('today.node.silent', { name }))
    if (listAge > maxListAge) return reportLink('warn', t('today.list.old', { name, age: age(listAge) }))
    return reachable ? [] : reportLink('unknown', t('today.node.unknown', { name }))
  })
  return items.length ? items : [{ level: 'good', text: t('today.nodes.good', { n: status.members.length }) }]
}

function checkEdgePosts(day?: Schemas['Today']): Item[] {
  if (session.me?.role === 'keeper') return [] // The posts' counts are not for keepers.
  if (!day) return [{ level: 'unknown', text: t('today.edges.unknown'), note: t('today.fix.admin') }]
  const posts = day.missing.filter((gap) => gap.reason === 'edge_post')
  const silent = posts.filter((post) => post.verdicts).map(({ name, heard_at }): Item => ({
    level: heard_at ? 'warn' : 'unknown',
    text: heard_at ? t('today.edge.silent', { name, at: moment(heard_at) }) : t('today.node.unknown', { name }),
    note: t('today.fix.edge'), href: session.may('cluster.manage') ? to('nodes') : undefined,
  }))
  return silent.length || !posts.length ? silent : [{ level: 'good', text: t('today.edges.good', { n: posts.length }) }]
}

function checkPartners({ partners = [] }: Status): Item[] {
  const remedy = session.may('cluster.manage') ? { note: t('today.fix.partner'), href: to('partners') } : { note: t('today.fix.admin') }
  const items = partners.flatMap((list): Item[] => {
    const name = country(list.origin)
    if (list.quarantine || list.split_view) return [{ level: 'bad', text: t('today.partner.suspect', { name }), ...remedy }]
    return list.late ? [{ level: 'warn', text: t('today.list.old', { name, age: age(list.age_ms) }), ...remedy }] : []
  })
  return items.length || !partners.length ? items : [{ level: 'good', text: t('today.partners.good', { n: partners.length }) }]
}

/** Names the nodes, edge posts and partners that are cut off or stale. */
export function checkLinks(status: Status, day?: Schemas['Today']): Item[] {
  return [checkNodes(status, day), checkEdgePosts(day), checkPartners(status), listServiceFlags(status)].flat()
}

/** Warns if this node is an edge post at which nobody may decide. */
export function checkSupervisors(home?: Schemas['Home']): Item[] {
  return !home || home.supervisors ? [] : [{ level: 'warn', text: t('today.supervisors.here'), note: t('today.supervisors.ask') }]
}

/** Names the problems of the edge posts that are in trouble, the worst first. */
export function listPostTrouble(posts: Schemas['EdgePost'][] = []): Item[] {
  return posts.flatMap((post) =>
    describeProblems(post).map(({ text, note }): Item => ({ level: 'warn', text, note: `${note} ${post.phone ?? ''}`, href: to('nodes') })))
}

/** Counts the own entries that are drafts, due for review, about to end or unable to alert. */
export function checkEntries({ deadlines, alerts, home }: Status): Item[] {
  if (home) return [{ level: 'unknown', text: t('today.at_home') }]
  const reviewQueue = session.may('entries.write') && 'due'
  const counts = [
    ['drafts', deadlines?.drafts, 'drafts'],
    ['overdue', deadlines?.review_overdue, reviewQueue || 'review'],
    ['review', deadlines?.review_due_soon, reviewQueue || 'review'],
    ['ending', deadlines?.ending_soon, reviewQueue || 'ending'],
    ['never', alerts?.own.never, 'indistinct'],
    ['document', alerts?.own.with_document, 'indistinct'],
    ['displaced', alerts?.displaced, 'displaced'],
  ] as const
  const note = session.may('entries.write') ? undefined : t('today.fix.admin')
  const items = counts.flatMap(([kind, n, filter]): Item[] =>
    n ? [{ level: 'warn', text: t(`today.entries.${kind}`, { n, days: horizonDays }), note, href: to('entries', filter) }] : [])
  if (!deadlines || !alerts) return [...items, { level: 'unknown', text: t('today.entries.uncounted') }]
  const at = moment(Math.min(Date.parse(deadlines.counted_at), Date.parse(alerts.counted_at)))
  return items.length ? items : [{ level: 'good', text: t('today.entries.good'), note: t('today.entries.counted', { at }) }]
}

/** Says when this node was last backed up. A node does not know the backups of the others. */
export function checkBackup({ last_backup: backup, node: { name } }: Status): Item[] {
  if (!backup) return [{ level: 'warn', text: t('today.backup.none', { name }), note: t('today.fix.backup') }]
  const text = t('today.backup.last', { name, age: age(backup.age_s * 1000) })
  if (backup.age_s > maxBackupAge) return [{ level: 'warn', text, note: t('today.fix.backup') }]
  return [{ level: 'good', text, note: moment(backup.taken_at) }]
}

/** Names the clocks in doubt, and the certificates and keys that end within a month. */
export function checkCalendar({ members, node, expiries = [], certificate_problem: problem }: Status): Item[] {
  const own: Item[] = problem
    ? [{ level: 'warn', text: t('today.certificate', { name: node.name }), note: t('today.fix.certificate') }]
    : []
  const clocks = members.flatMap(({ name, clock_doubt: doubt }): Item[] =>
    doubt ? [{ level: 'bad', text: t('status.clock', { name }), note: `${advice(doubt.advice)} ${advice(doubt.remedy)}` }] : [])
  return [...clocks, ...own, ...expiries.map((end): Item => ({ level: end.ended ? 'bad' : 'warn', text: advice(end.advice) }))]
}
