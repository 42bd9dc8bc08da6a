// The servers, posts and partners of the country, each with one state. The node's tasks say which are in trouble.
import { Building2, CircleQuestionMark, type IconNode, Lock, UserRound, X } from 'lucide'
import { join } from '../lib/join'
import { isSameOffice } from '../office/services'
import { type Key, t } from '../office/words'
import { age, country, type Schemas, session, to } from '../shell/kit'
import type { Tone } from '../ui/tone'
import { findTone, listTasksOf } from './country'

type Status = Schemas['ClusterStatus']
export type Unit = {
  name: string
  tone: Tone
  /** What there is to say of it. A post that is in order and has nobody waiting has none. */
  state?: string
  /** When it was last heard, if that is known and the state does not say so. */
  contact?: string
  /** Whether its link to the centre is known to work. */
  isLinked?: boolean
  icon?: IconNode
  href?: string | undefined
}
/** A traveller who is at a post. since is in Unix milliseconds. */
export type Present = { post: string; isHeld: boolean; since: number }

/** After so many milliseconds without contact, a post is no longer shown as in order. */
const quietAfter = 120_000
/** A partner's list that is so many milliseconds old has not come over a working link. */
const courierAfter = 3_600_000

export const isTroubled = ({ tone }: Pick<Unit, 'tone'>): boolean => tone === 'danger' || tone === 'warn'
const compareNames = (one: Unit, other: Unit): number => one.name.localeCompare(other.name, undefined, { numeric: true })
const since = (at: string): string => age(session.nodeNow - Date.parse(at))
/** Says how many milliseconds ago something was heard. Within a minute that is now. */
const describeContact = (ms: number, now: Key, ago: Key): string => (ms < 60_000 ? t(now) : t(ago, { age: age(ms) }))

/** The word on a tile for a task's code. */
const states: Record<string, Key> = {
  cut_off: 'unit.cut', node_silent: 'node.silent', node_late: 'unit.late', post_silent: 'node.silent', post_call: 'unit.lacks',
  post_nobody_decides: 'unit.nobody', partner_call: 'unit.lacks', partner_refused: 'unit.refused', partner_late: 'unit.late',
}

function showTrouble(task: Schemas['Task']): Pick<Unit, 'tone' | 'state' | 'icon'> {
  const tone = findTone(task)
  return { tone, state: t(states[task.code] ?? 'unit.trouble'), icon: tone === 'danger' ? X : undefined }
}

export function listServers(status: Status): Unit[] {
  const href = to('nodes')
  return status.members.map(({ id, name, reachable, last_contact_ms: silence }): Unit => {
    const [task] = listTasksOf(status, 'node', name)
    if (task) return { name, href, ...showTrouble(task), contact: !reachable && silence ? age(silence) : undefined }
    if (id !== status.node.id && !reachable) return { name, href, tone: 'plain', icon: CircleQuestionMark, state: t('today.unknown') }
    return { name, href, tone: 'good', state: t(id === status.leader ? 'node.leader' : 'node.fresh') }
  }).sort(compareNames)
}

/** Describes the centre as an edge post sees it. */
export function describeHome({ home, stamp }: Status): Unit {
  const name = t('today.link')
  if (home?.linked) return { name, tone: 'good', state: t('node.fresh') }
  return { name, tone: 'danger', icon: X, state: t('unit.silent.since', { age: age(stamp.age_ms) }) }
}

/** Makes one link of many. It counts as working while any of them does, since the tiles show which do not. */
export const bundleLinks = (units: Unit[]) => [{ tone: 'plain' as const, isLinked: units.some((unit) => unit.isLinked) }]

/** What the node tells of edge posts. Which of it a reader gets depends on the role. */
export type PostNews = { status?: Status; edges?: Schemas['EdgePost'][]; day?: Schemas['Today'] }

function describeEdgePost(name: string, { status, edges, day }: PostNews): Unit {
  const post = edges?.find((one) => one.name === name)
  const gap = day?.missing.find((one) => one.name === name && one.reason === 'edge_post')
  const [href, heardAt] = [to('nodes', `post/${name}`), post?.asked_at ?? gap?.heard_at]
  const tasks = status ? listTasksOf(status, 'post', name) : []
  const contact = heardAt && describeContact(session.nodeNow - Date.parse(heardAt), 'unit.heard', 'unit.quiet')
  if (heardAt && tasks[0]?.code === 'post_silent') {
    return { name, href, ...showTrouble(tasks[0]), state: t('unit.silent.since', { age: since(heardAt) }) }
  }
  const isSilent = !heardAt || tasks.some((task) => task.code === 'post_silent') || session.nodeNow - Date.parse(heardAt) > quietAfter
  const unit = { name, href, contact, isLinked: !isSilent }
  if (tasks[0]) return { ...unit, ...showTrouble(tasks[0]) }
  if (heardAt && isSilent) return { name, href, tone: 'plain', icon: CircleQuestionMark, state: contact }
  const isUnknown = post ? post.condition !== 'ok' : gap?.verdicts
  return isUnknown ? { ...unit, tone: 'plain', icon: CircleQuestionMark } : { ...unit, tone: 'good' }
}

/** Takes back the good state of a unit, for a page that could not be refreshed. */
export function doubtUnit(unit: Unit): Unit {
  const doubt = { tone: 'plain' as const, icon: CircleQuestionMark, state: unit.state && t('today.unknown') }
  return { ...unit, isLinked: false, ...(unit.tone === 'good' && doubt) }
}

export function listEdgePosts(news: PostNews): Unit[] {
  const names = [
    ...(news.edges ?? []).filter((post) => post.state !== 'removed').map((post) => post.name),
    ...(news.day?.missing ?? []).filter((gap) => gap.reason === 'edge_post').map((gap) => gap.name),
    ...(news.status ? listTasksOf(news.status, 'post') : []).map((task) => task.subject ?? ''),
  ]
  return [...new Set(names)].map((name) => describeEdgePost(name, news))
}

/** Adds the desks that work at the centre's servers, says who is at each post, and puts first those that need attention. */
export function arrangePosts(edges: Unit[], present: Present[], { status, day }: PostNews): Unit[] {
  const all = [...edges]
  // The day's figures name every edge post, so any other post of theirs works at a server.
  const link = status?.home ? { isLinked: status.home.linked } : day && { isLinked: true, contact: t('unit.at_centre') }
  for (const name of [...present.map((one) => one.post), ...(day?.posts ?? []).map((one) => one.post)]) {
    if (name && !all.some((unit) => isSameOffice(unit.name, name))) all.push({ name, tone: 'plain', icon: Building2, ...link })
  }
  const ranked = all.map((unit): [number, Unit] => {
    const here = present.filter((one) => isSameOffice(one.post, unit.name))
    const held = here.filter((one) => one.isHeld)
    const longest = age(session.nodeNow - Math.min(...held.map((one) => one.since)))
    const waiting = here.length - held.length
    const prisoners = held.length > 0 && t('unit.held', { n: held.length, age: longest })
    const state = join(unit.state, prisoners, waiting > 0 && t('unit.waiting', { n: waiting }))
    const look = isTroubled(unit) || !here.length ? {} : { tone: 'calm' as const, icon: held.length ? Lock : UserRound }
    return [[unit.tone === 'danger', held.length, unit.tone === 'warn', waiting, true].findIndex(Boolean), { ...unit, ...look, state }]
  })
  return ranked.sort(([a, one], [b, other]) => a - b || compareNames(one, other)).map(([, unit]) => unit)
}

export function listPartners(status: Status): Unit[] {
  const lists = status.partners?.filter((list) => list.origin !== status.origin.country) ?? []
  const troubled = listTasksOf(status, 'partner').map((task) => task.subject ?? '')
  const mayManage = session.may('cluster.manage') && !status.home
  return [...new Set([...lists.map((list) => list.origin), ...troubled])].map((code): Unit => {
    const [name, href] = [country(code), mayManage ? to('partners', code) : undefined]
    const list = lists.find((one) => one.origin === code)
    const [task] = listTasksOf(status, 'partner', code)
    const isLinked = !!list && !list.late && list.age_ms < courierAfter
    const unit = { name, href, isLinked, contact: list?.verified_at && describeContact(list.age_ms, 'node.fresh', 'unit.list') }
    return task ? { ...unit, ...showTrouble(task) } : { ...unit, tone: 'good' }
  })
}
