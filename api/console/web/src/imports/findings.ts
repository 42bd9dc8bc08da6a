import { translateField, ruled, type Schemas, t, word } from '../office/kit'

/** A problem or a warning about a line, or about the whole file when `line` is 0. */
export type Finding = Schemas['ListProblem'] & { advice?: Schemas['Advice']; person?: Schemas['NamedPerson'] }

/** The codes whose detail holds a count or a line number, which their translation repeats. */
const withNumber = [
  'linked_line', 'other_case_line',
  'line_repeated', 'duplicate_line', 'likely_duplicate_line', 'rows_hidden', 'pictures_loose', 'photos_unused', 'photos_linked',
] as const
/** The codes with many causes, which only the node's English detail tells apart. */
const withDetail = ['file_unreadable', 'value_set_aside']

const maxPersons = 5
const entryIds = /\b[A-Z]{1,3}-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g

const describePerson = (p: Finding['person']) => [p?.name, p?.birth, p?.case_reference].filter(Boolean).join(', ')

/** Says in the user's language what a finding means and what to do, or else in the node's English. names are of other entries. */
export function explain(finding: Finding, names: Record<string, string> = {}): string {
  const others = (finding.detail.match(entryIds) ?? []).map((id) => names[id]).filter(Boolean).join(', ')
  const text = explainCode({ ...finding, detail: finding.detail.replace(entryIds, (id) => names[id] ?? '…') })
  return others && !text.includes(others) ? `${text} ${t('run.entry', { name: others })}` : text
}

function explainCode({ code = '', field = '', detail, advice, person }: Finding): string {
  if (code === 'other_person') return t('rule.other_person', { person: describePerson(person) })
  const numbered = withNumber.find((known) => known === code)
  const n = Number(/\d+/.exec(detail)?.[0] ?? 0)
  if (numbered) return t(`rule.${numbered}`, { n })
  if (code === 'mentions_unread') return t('rule.mentions_unread', { n, examples: detail.slice(detail.indexOf(': ') + 2) })
  if (withDetail.includes(code)) return `${word('rule', code)} (${detail})`
  if (advice || word('rule', code, '')) return ruled({ code, pointer: field, detail, advice })
  return word('warning', code, '') || word('fault', code, '') || detail || t('run.refused')
}

/** Names the field of a finding: a JSON pointer in the user's language, a column by its own header. */
export function nameField(field = ''): string {
  if (field.startsWith('/')) return field.split('/').map((part) => translateField(part, '')).findLast(Boolean) ?? ''
  if (field === 'photos') return t('column.photo')
  if (field.startsWith('sheet ')) return t('import.sheet.named', { name: field.slice('sheet '.length) })
  return /^column \d+$/.test(field) ? t('import.column.numbered', { n: field.slice('column '.length) }) : field
}

/** Lists why the node rejected a line. */
export function listRejections({ line, code, errors, person }: Schemas['ImportResult']): Finding[] {
  if (!errors?.length) return [{ line, code, detail: '' }]
  return errors.map((error) => ({
    line, field: error.pointer, detail: error.detail ?? '', advice: error.advice, person,
    code: code === 'duplicate_person' && !isHeld(error) ? code : error.code,
  }))
}

/** Leaves out the lines that have problems. */
export function dropRejected(lines: Schemas['ListLine'][], problems: Finding[]): Schemas['ListLine'][] {
  const rejected = new Set(problems.map((problem) => problem.line))
  return lines.filter(({ line }) => !rejected.has(line))
}

/** Counts the lines that have findings. */
export const countLines = (findings: Finding[]) => new Set(findings.map((finding) => finding.line).filter(Boolean)).size

/** Names a column by its header. The node calls one without a header "column 3". */
export const nameColumn = ({ column, header }: Schemas['ListColumn']) => (header === `column ${column}` ? `${column}` : header)

export const findField = ({ field, kept }: Schemas['ListColumn']) => (kept ? 'kept' : field)

/** Names the columns of which nothing is imported, or those that only go into the facts. */
export const nameColumns = (reading: Schemas['ListReading'], field: 'unused' | 'kept') =>
  reading.columns.filter((column) => findField(column) === field).map(nameColumn)

/** Quotes a column's first three values. It quotes none where another table of the file has another column at that place. */
export function listSamples({ columns, plan = [] }: Schemas['ListReading'], { column, header }: Schemas['ListColumn']): string {
  if (columns.some((other) => other.column === column && other.header !== header)) return ''
  const samples = new Set<string>()
  for (const { cells } of plan) if (cells?.[column - 1] && samples.add(cells[column - 1]!).size === 3) break
  return [...samples].map((text) => (text.length > 30 ? `${text.slice(0, 30)}…` : text)).join(' · ')
}

/** Tells a line that waits for a decision from one that must be corrected. */
export const isHeld = ({ code }: { code?: string }) => code === 'held' || code === 'already_listed'

/** Returns the row of a line. Further sheets and blocks side by side add multiples of ten million. */
export const findRow = (line: number) => line % 10_000_000

/** Gives the rows of the first lines. */
export const listLines = (lines: number[]) => [...new Set(lines)].slice(0, 8).map(findRow).join(', ') + (lines.length > 8 ? '…' : '')

/** Returns the function that gives the first lines of a file, each with its person's name. */
export function makeRowNamer({ plan = [] }: Schemas['ListReading']): (lines: number[]) => string {
  const names = new Map(plan.map(({ line, names }) => [line, names?.[0]?.full]))
  const nameRow = (line: number) =>
    t(names.get(line) ? 'run.person' : 'run.row', { name: names.get(line) ?? '', row: `${findRow(line)}` })
  return (lines) => lines.slice(0, maxPersons).map(nameRow).join(', ') + (lines.length > maxPersons ? '…' : '')
}

/** Tells the line of a protected person or of one who is no longer wanted, which nobody must correct to get it listed. */
export const isUnwanted = ({ code }: Finding) => code === 'never_listed' || code === 'no_longer_wanted'
