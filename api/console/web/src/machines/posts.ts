import { session } from '../account/session.svelte'
import type { Schemas } from '../lib/api'
import { age } from '../lib/words.svelte'
import { t } from '../office/words'
import type { Tone } from '../ui/tone'

export const toPost = (name: string, tab = '') => `#/nodes/post/${encodeURIComponent(name)}${tab && `/${tab}`}`

export const describeAge = (at?: string) => at && age(session.now - Date.parse(at))

export const describeContact = (at?: string) => at && t('post.heard', { age: describeAge(at)! })

/** Puts the state of an edge post into a word and a colour. */
export function judgePost({ state, condition }: Schemas['EdgePost']): { tone: Tone; state: string } {
  if (condition === 'trouble') return { tone: 'danger', state: t('fleet.trouble') }
  if (state !== 'joined') return { tone: 'plain', state: t(`post.${state}`) }
  return condition === 'unknown' ? { tone: 'warn', state: t('fleet.unknown') } : { tone: 'good', state: t('post.joined') }
}
