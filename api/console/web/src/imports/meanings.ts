import type { Choices } from '../office/choices'
import { listCandidates, type Schemas } from '../office/kit'
import type { Kind } from './kinds'

/** A question about a word that the node could not read, and its answer: the cell `text` stands for `meaning`. */
export type Meaning = { problem?: Schemas['ListProblem']; lines: number[]; text: string; meaning: string }

export const isAnswered = ({ text, meaning }: Meaning) => Boolean(text.trim() && meaning.trim())

/** Lists what a word may mean. It is undefined where the answer is typed, as for an unknown country. */
export function listOptions(kind: Kind, { problem }: Meaning): Choices | undefined {
  if (!problem) return Object.values(kind.listMeanings()).flat()
  if (problem.code !== 'country_ambiguous') return kind.listMeanings()[problem.code ?? '']
  // The answer replaces the whole cell, so a cell that may name several countries needs all of them typed.
  return /\P{L}/u.test(problem.cell ?? '') ? undefined : listCandidates(problem.detail)
}

/** Makes one question of the problems that have the same column and word. */
export function findMeanings(kind: Kind, problems: Schemas['ListProblem'][]): Meaning[] {
  const codes = ['country_ambiguous', 'country_unknown', ...Object.keys(kind.listMeanings())]
  const questions = new Map<string, Meaning>()
  for (const problem of problems.filter(({ code = '' }) => codes.includes(code))) {
    const key = `${problem.field}/${problem.cell ?? problem.detail}`
    if (!questions.has(key)) questions.set(key, { problem, lines: [], text: problem.cell ?? '', meaning: '' })
    questions.get(key)!.lines.push(problem.line)
  }
  return [...questions.values()]
}
