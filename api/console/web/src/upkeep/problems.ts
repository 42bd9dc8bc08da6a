import type { Schemas } from '../lib/api'
import { type Key, t } from '../office/words'

/** Gives the words for a code of the node, or nothing for one that this console does not know. */
export function translate(key: string, values?: Record<string, string>): string | undefined {
  const text = t(key as Key, values)
  return text === key ? undefined : text
}

/** Translates the problems of an edge post, each with what to do. One that this console does not know stays in English. */
export const describeProblems = ({ name, problems = [] }: Schemas['EdgePost']): { text: string; note: string }[] =>
  problems.map(({ code, detail, remedy }) =>
    ({ text: translate(`fleet.${code}`, { name }) ?? detail, note: translate(`fleet.${code}.fix`) ?? remedy }))
