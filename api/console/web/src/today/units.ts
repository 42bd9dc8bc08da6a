// The servers, posts and partners of the country. Each has one state and at most one task.
import { Building2, CircleQuestionMark, type IconNode, Lock, Server, UserRound, X } from 'lucide'
import { join } from '../lib/join'
import { maxListAge } from '../upkeep/limits'
import { describeProblems } from '../upkeep/problems'
import { isSameOffice } from '../office/services'
import { t } from '../office/words'
import { advice, age, country, type Schemas, session, to } from '../shell/kit'
import type { Tone } from '../ui/tone'
import type { Task } from './task'

type Status = Schemas['ClusterStatus']
export type Unit = { name: string; tone: Tone; state?: string; icon?: IconNode; href?: string | undefined; task?: Task }
/** A traveller who is at a post. since is in Unix milliseconds. */
export type Present = { post: string; isHeld: boolean; since: number }

/** After so many milliseconds without contact, a post is no longer shown as in order. */
const quietAfter = 120_000

export const isTroubled = ({ tone }: Unit): boolean => tone === 'danger' || tone === 'warn'
const since = (at: string): string => age(session.nodeNow - Date.parse(at))

export function listServers(status: Status, day?: Schemas['Today']): Unit[] {
  const { quorum, stamp } = status
  const risk = quorum && quorum.answering <= quorum.needed && t(quorum.answering < quorum.needed ? 'today.blocked' : 'today.fragile')
  return status.members.map(({ id, name, reachable, diverged, disk, clock_doubt: doubt, list_age_ms: listAge = 0 }): Unit => {
    const href = to('nodes')
    const report = (tone: 'danger' | 'warn', state: string, title: string, note = `${risk || ''} ${t('today.fix.link')}`): Unit =>
      ({ name, tone, state, href, icon: tone === 'danger' ? X : undefined, task: { tone, title, note, href, icon: Server } })
    const isThis = id === status.node.id
    // The status says nothing of a member that this node has never heard, but the count has just tried it.
    const isUncounted = day?.missing.some((gap) => gap.name === name && gap.reason === 'unreachable') && !reachable
    if (isThis && !stamp.connected) return report('danger', t('unit.cut'), t('today.node.cut', { name, age: age(stamp.age_ms) }))
    if (!isThis && (reachable === false || isUncounted || quorum?.silent?.includes(id))) {
      return report('danger', t('unit.silent'), t('today.node.silent', { name }))
    }
    if (diverged) return report('danger', t('unit.trouble'), t('today.node.diverged', { name }))
    if (doubt) return report('danger', t('unit.trouble'), t('status.clock', { name }), `${advice(doubt.advice)} ${advice(doubt.remedy)}`)
    if (!isThis && listAge > maxListAge) return report('warn', t('unit.late'), t('today.list.old', { name, age: age(listAge) }))
    if (disk && disk !== 'healthy') return report('warn', t('unit.trouble'), t('today.node.disk', { name }))
    if (!isThis && !reachable) return { name, href, tone: 'plain', icon: CircleQuestionMark, state: t('today.unknown') }
    return { name, href, tone: 'good', state: t(id === status.leader ? 'unit.leads' : 'unit.current') }
  }).sort((one, other) => one.name.localeCompare(other.name))
}

/** What the node tells of edge posts. Which of it a reader gets depends on the role. */
export type PostNews = { edges?: Schemas['EdgePost'][]; toCall?: Schemas['PostToCall'][]; day?: Schemas['Today'] }

function describeEdgePost(name: string, { edges, toCall, day }: PostNews): Unit {
  const post = edges?.find((one) => one.name === name)
  const call = toCall?.find((one) => one.name === name)
  const gap = day?.missing.find((one) => one.name === name && one.reason === 'edge_post')
  const problems = post ? describeProblems(post) : []
  const has = (code: string) => post?.problems?.some((problem) => problem.code === code)
  const href = to('nodes', `post/${name}`)
  const [phone, heardAt] = [post?.phone ?? call?.phone, post?.asked_at ?? call?.asked_at ?? gap?.heard_at]
  const report = (tone: 'danger' | 'warn', state: string, title: string, fix: string): Unit => {
    const untold = problems.filter(({ text }) => text !== title).length
    const others = untold > 0 && t('today.others', { n: untold })
    return { name, tone, state, href, icon: tone === 'danger' ? X : undefined, task: { tone, title, note: join(fix, phone, others), href } }
  }
  const isSilent = post ? has('silent') : call?.cut_off || (gap?.verdicts && heardAt)
  const silence = heardAt ? t('unit.silent.since', { age: since(heardAt) }) : t('unit.silent')
  if (call?.lacks) return report('danger', isSilent ? silence : t('unit.lacks'), t('today.call', { name }), t('today.call.why'))
  if (isSilent) return report('danger', silence, t('fleet.silent', { name }), t('today.fix.edge'))
  if (post?.condition === 'trouble' && problems[0]) {
    const tone = has('older_version') ? 'danger' : 'warn'
    return report(tone, t(has('nobody_decides') ? 'unit.nobody' : 'unit.trouble'), problems[0].text, problems[0].note)
  }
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
    ...(news.edges ?? []).filter((post) => post.state !== 'removed'),
    ...(news.toCall ?? []).filter((post) => !post.partner),
    ...(news.day?.missing ?? []).filter((gap) => gap.reason === 'edge_post'),
  ].map((post) => post.name)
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

export function listPartners(status: Status, known: Schemas['Partner'][] = [], toCall: Schemas['PostToCall'][] = []): Unit[] {
  const lists = status.partners?.filter((list) => list.origin !== status.origin.country) ?? []
  const codes = [...lists.map((list) => list.origin), ...known.map((p) => p.country), ...toCall.filter((p) => p.partner).map((p) => p.name)]
  const mayManage = session.may('cluster.manage') && !status.home
  return [...new Set(codes)].map((code): Unit => {
    const [name, href] = [country(code), mayManage ? to('partners', code) : undefined]
    const list = lists.find((one) => one.origin === code)
    const call = toCall.find((one) => one.name === code && one.lacks)
    const report = (tone: 'danger' | 'warn', state: string, title: string, note = t(mayManage ? 'today.fix.partner' : 'today.fix.admin')) =>
      ({ name, tone, state, href, task: { tone, title, note, href } })
    if (call) return report('danger', t('unit.lacks'), t('today.call', { name }), join(t('today.call.why'), call.phone))
    if (list?.quarantine || list?.split_view) return report('danger', t('unit.refused'), t('today.partner.suspect', { name }))
    if (list?.late) return report('warn', t('unit.late'), t('today.list.old', { name, age: age(list.age_ms) }))
    const isStuck = known.some((p) => p.country === code && p.obstacles?.length)
    if (isStuck) return report('warn', t('unit.trouble'), t('today.partner.stuck', { name }))
    const isByCourier = list && list.age_ms > 3_600_000
    return { name, href, tone: 'good', state: isByCourier ? t('unit.ago', { age: age(list.age_ms) }) : t('unit.current') }
  })
}
