import { getContext, setContext } from 'svelte'
import { advice, country, Refused, type Schemas, word } from '../shell/kit'
import { t } from './words'

type Field = Schemas['FieldProblem']

/** What is wrong with fields, by the node's account: of each the first thing. */
export const fields = (e: unknown): Field[] =>
  e instanceof Refused ? (e.problem.errors ?? []).filter((f, i, all) => all.findIndex((o) => o.pointer === f.pointer && o.parameter === f.parameter) === i) : []

/** Makes a refusal like the node's, so that a form shows each problem at its field. */
export const refuseFields = (errors: Field[]) =>
  new Refused({ type: 'about:blank', title: 'Invalid', status: 422, code: 'invalid', trace_id: '', errors }, 0)

/** Lists the countries that an ambiguous text may mean, with their names. The node gives them in the problem's detail only. */
export const listCandidates = (detail = '') =>
  (detail.match(/\b[A-Z]{3}\b/g) ?? []).map((code) => [code, country(code) === code ? code : `${country(code)} (${code})`] as const)

/** What is wrong with a field, and what to do. */
export function ruled(f: Field): string {
  if (f.advice) return advice(f.advice)
  if (f.code === 'country_ambiguous') {
    return t('rule.country_ambiguous', { countries: listCandidates(f.detail).map(([, name]) => name).join(', ') })
  }
  const last = f.pointer?.split('/').pop() ?? ''
  return word('rule', `${f.code}.${last}`, '') || word('rule', f.code, '') || t('rule.other')
}

type Shared = { id: string; problem: () => unknown }
const name = Symbol('form')

/** Tells the fields of a form what the node made of the form. */
export const share = (form: Shared) => setContext(name, form)

/** The form around a field: ids and faults by the JSON pointer of the value. Call it while a component begins. */
export function shared() {
  const form = getContext<Shared | undefined>(name) ?? { id: 'f', problem: () => null }
  return {
    idAt: (pointer: string) => form.id + pointer.replaceAll('/', '-'),
    wrongAt(pointer: string): string {
      const found = fields(form.problem()).find((f) => f.pointer === pointer)
      return found ? ruled(found) : ''
    },
  }
}

/** Puts the items with the same text together, in the order of their first ones, so that a repeated error stands once. */
export function groupRepeats<T>(items: T[], describe: (item: T) => string): [string, T[]][] {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    const text = describe(item)
    if (!groups.has(text)) groups.set(text, [])
    groups.get(text)?.push(item)
  }
  return [...groups]
}

const listedLines = 20

/** Counts several lines of a file, and gives the numbers of the first ones. */
export const nameLines = (lines: number[]): string =>
  t('table.lines', { n: lines.length, lines: lines.slice(0, listedLines).join(', ') + (lines.length > listedLines ? '…' : '') })
