import type { Schemas } from '../lib/api'
import { advice } from '../lib/words.svelte'
import { type Key, t } from '../office/words'

/** Gives the words for a code of the node, or nothing for one that this console does not know. */
export function translate(key: string, values?: Record<string, string>): string | undefined {
  const text = t(key as Key, values)
  return text === key ? undefined : text
}

/** Words the problems of an edge post, each with what to do. */
export const describeProblems = ({ problems = [] }: Schemas['EdgePost']): { text: string; note: string }[] =>
  problems.map((one) => ({ text: one.title ? advice(one.title) : one.detail, note: one.advice ? advice(one.advice) : one.remedy }))
