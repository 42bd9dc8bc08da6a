import type { Schemas } from '../lib/api'
import { t } from '../office/words'

const codes = [
  'lacks_withdrawal', 'silent', 'quarantine', 'unconfirmed', 'list_old', 'disk', 'clock', 'nobody_decides', 'unsent', 'provisional',
  'address', 'models', 'one_factor', 'lacks_keys', 'invitation_ended', 'contact_unknown', 'not_reported', 'late_findings',
] as const

/** Translates the problems of an edge post, each with what to do. One that this console does not know stays in English. */
export function describeProblems({ name, problems = [] }: Schemas['EdgePost']): { text: string; note: string }[] {
  return problems.map((problem) => {
    const code = codes.find((known) => known === problem.code)
    return code ? { text: t(`fleet.${code}`, { name }), note: t(`fleet.${code}.fix`) } : { text: problem.detail, note: problem.remedy }
  })
}
