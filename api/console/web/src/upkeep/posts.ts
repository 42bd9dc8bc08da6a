import { age, type Schemas, session, t } from '../office/kit'
import type { Tone } from '../ui/tone'

export const toPost = (name: string, tab = '') => `#/nodes/post/${encodeURIComponent(name)}${tab && `/${tab}`}`

/** Writes an age briefly enough for a figure. */
export const shortenAge = (ms: number) => (ms < 60_000 ? '< 1 min' : age(ms))

export const describeContact = (at?: string) => at && t('post.heard', { age: age(session.now - Date.parse(at)) })

/** Puts the state of an edge post into a word and a colour. */
export function judgePost({ state, condition }: Schemas['EdgePost']): { tone: Tone; state: string } {
  if (condition === 'trouble') return { tone: 'danger', state: t('unit.trouble') }
  if (state !== 'joined') return { tone: 'plain', state: t(`post.${state}`) }
  return condition === 'unknown' ? { tone: 'warn', state: t('fleet.unknown') } : { tone: 'good', state: t('post.joined') }
}
