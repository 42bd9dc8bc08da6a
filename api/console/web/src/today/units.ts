// The servers, posts and partners of the country, each with one state. The node's tasks say which are in trouble.
import { Building2, CircleQuestionMark, type IconNode, Lock, UserRound, X } from 'lucide'
import { join } from '../lib/join'
import { isSameOffice } from '../office/services'
import { type Key, t } from '../office/words'
import { age, country, type Schemas, session, to } from '../shell/kit'
import type { Tone } from '../ui/tone'
import { findTone, listTasksOf } from './country'

type Status = Schemas['ClusterStatus']
export type Unit = { name: string; tone: Tone; state?: string; icon?: IconNode; href?: string | undefined }
/** A traveller who is at a post. since is in Unix milliseconds. */
export type Present = { post: string; isHeld: boolean; since: number }

/** After so many milliseconds without contact, a post is no longer shown as in order. */
const quietAfter = 120_000

export const isTroubled = ({ tone }: Unit): boolean => tone === 'danger' || tone === 'warn'
const since = (at: string): string => age(session.nodeNow - Date.parse(at))

/** The word on a tile for a task's code. */
const states: Record<string, Key> = {
  cut_off: 'unit.cut', node_silent: 'unit.silent', node_late: 'unit.late', post_silent: 'unit.silent', post_call: 'unit.lacks',
  post_nobody_decides: 'unit.nobody', partner_call: 'unit.lacks', partner_refused: 'unit.refused', partner_late: 'unit.late',
}

function showTrouble(task: Schemas['Task']): Pick<Unit, 'tone' | 'state' | 'icon'> {
  const tone = findTone(task)
  return { tone, state: t(states[task.code] ?? 'unit.trouble'), icon: tone === 'danger' ? X : undefined }
}

export function listServers(status: Status): Unit[] {
  const href = to('nodes')
  return status.members.map(({ id, name, reachable }): Unit => {
    const [task] = listTasksOf(status, 'node', name)
    if (task) return { name, href, ...showTrouble(task) }
    if (id !== status.node.id && !reachable) return { name, href, tone: 'plain', icon: CircleQuestionMark, state: t('today.unknown') }
    return { name, href, tone: 'good', state: t(id === status.leader ? 'unit.leads' : 'unit.current') }
  }).sort((one, other) => one.name.localeCompare(other.name))
}

/** What the node tells of edge posts. Which of it a reader gets depends on the role. */
export type PostNews = { status?: Status; edges?: Schemas['EdgePost'][]; day?: Schemas['Today'] }

function describeEdgePost(name: string, { status, edges, day }: PostNews): Unit {
  const post = edges?.find((one) => one.name === name)
  const gap = day?.missing.find((one) => one.name === name && one.reason === 'edge_post')
  const [href, heardAt] = [to('nodes', `post/${name}`), post?.asked_at ?? gap?.heard_at]
  const tasks = status ? listTasksOf(status, 'post', name) : []
  const isSilent = heardAt && tasks.some((task) => task.code === 'post_silent')
  if (tasks[0]) return { name, href, ...showTrouble(tasks[0]), ...(isSilent && { state: t('unit.silent.since', { age: since(heardAt) }) }) }
  const isUnknown = post ? post.condition !== 'ok' : gap?.verdicts
  if (isUnknown) return { name, href, tone: 'plain', icon: CircleQuestionMark }
  const isQuiet = heardAt && session.nodeNow - Date.parse(heardAt) > quietAfter
  if (isQuiet) return { name, href, tone: 'plain', icon: CircleQuestionMark, state: t('unit.quiet', { age: since(heardAt) }) }
  return { name, href, tone: 'good' }
}

/** Takes back the good state of a unit, for a page that could not be refreshed. */
export const doubtUnit = (unit: Unit): Unit =>
  unit.tone === 'good' ? { ...unit, tone: 'plain', icon: CircleQuestionMark, state: unit.state && t('today.unknown') } : unit

export function listEdgePosts(news: PostNews): Unit[] {
  const names = [
    ...(news.edges ?? []).filter((post) => post.state !== 'removed').map((post) => post.name),
    ...(news.day?.missing ?? []).filter((gap) => gap.reason === 'edge_post').map((gap) => gap.name),
    ...(news.status ? listTasksOf(news.status, 'post') : []).map((task) => task.subject ?? ''),
  ]
  return [...new Set(names)].map((name) => describeEdgePost(name, news))
}

/** Adds the desks that work at the centre's servers, says who is at each post, and puts first those that need attention. */
export function arrangePosts(edges: Unit[], present: Present[], day?: Schemas['Today']): Unit[] {
  const all = [...edges]
  for (const name of [...present.map((one) => one.post), ...(day?.posts ?? []).map((one) => one.post)]) {
    if (name && !all.some((unit) => isSameOffice(unit.name, name))) all.push({ name, tone: 'plain', icon: Building2 })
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
  return ranked.sort(([a, one], [b, other]) => a - b || one.name.localeCompare(other.name)).map(([, unit]) => unit)
}

export function listPartners(status: Status): Unit[] {
  const lists = status.partners?.filter((list) => list.origin !== status.origin.country) ?? []
  const troubled = listTasksOf(status, 'partner').map((task) => task.subject ?? '')
  const mayManage = session.may('cluster.manage') && !status.home
  return [...new Set([...lists.map((list) => list.origin), ...troubled])].map((code): Unit => {
    const [name, href] = [country(code), mayManage ? to('partners', code) : undefined]
    const list = lists.find((one) => one.origin === code)
    const [task] = listTasksOf(status, 'partner', code)
    if (task) return { name, href, ...showTrouble(task) }
    const isByCourier = list && list.age_ms > 3_600_000
    return { name, href, tone: 'good', state: isByCourier ? t('unit.ago', { age: age(list.age_ms) }) : t('unit.current') }
  })
}
