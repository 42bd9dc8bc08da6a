import type { Sheet } from './sheet'

/** One thing that a line can say, and where in the file it stands. */
export type Target = {
  /** Its name in a record; several targets can make one part of it. */
  key: string
  /** Headers that are taken for it without asking, without accents, in small letters. */
  heads: string[]
  /** The values that it can have, by code and words. */
  options?: readonly (readonly [string, string])[]
  /** What its cells are, where spreadsheets change such. */
  holds?: 'date' | 'number'
  /** Every line must have it. */
  needed?: boolean
  /** What goes for all lines unless a column says it. */
  usual?: string
}

/** Where a target comes from: a column, -1 for none; a value for all lines; and what cells mean. */
export type Source = { column: string; value: string; means: Record<string, string> }
export type Mapping = Record<string, Source>

const plain = (s: string) => s.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replace(/[\s_-]+/g, ' ').trim()

/** The different cells of a column, the commonest first, at most 30. */
export function cells(sheet: Sheet, column: number): string[] {
  const count = new Map<string, number>()
  for (const r of sheet.rows) if (r.cells[column]) count.set(r.cells[column]!, (count.get(r.cells[column]!) ?? 0) + 1)
  return [...count].sort((a, b) => b[1] - a[1]).slice(0, 30).map(([cell]) => cell)
}

/** What cells of a column mean, as far as code or words tell. */
export function meanings(t: Target, sheet: Sheet, column: number): Record<string, string> {
  if (!t.options) return {}
  const guess = (cell: string) => t.options!.find(([code, words]) => [plain(code), plain(words)].includes(plain(cell)))?.[0] ?? ''
  return Object.fromEntries(cells(sheet, column).map((cell) => [cell, guess(cell)]))
}

/** Whether a header is taken for a target without asking. */
export const names = (t: Target, head: string) => plain(head) === plain(t.key) || t.heads.includes(plain(head))

/** A first mapping, from the headers. */
export function guessed(targets: Target[], sheet: Sheet): Mapping {
  return Object.fromEntries(targets.map((t) => {
    const column = sheet.heads.findIndex((h) => names(t, h))
    return [t.key, { column: String(column), value: t.usual ?? '', means: column < 0 ? {} : meanings(t, sheet, column) }]
  }))
}

/** What a line says of each target; empty where it says nothing. */
export function said(targets: Target[], mapping: Mapping, row: string[]): Record<string, string> {
  return Object.fromEntries(targets.map((t) => {
    const { column, value, means } = mapping[t.key]!
    const cell = row[Number(column)] ?? ''
    return [t.key, cell ? (t.options ? means[cell] || cell : cell) : value]
  }))
}

/** What a cell lists. */
export const several = (cell: string) => cell.split(/[;,/|\n]/).map((s) => s.trim()).filter(Boolean)

/** Every choice of one or more of some values, in their order. */
export const combinations = <T>(values: readonly T[]): T[][] =>
  values.reduce<T[][]>((found, value) => [...found, [value], ...found.map((some) => [...some, value])], [])

/** The passports of a cell: two numbers made into one would be on no passport. A / may also stand within a number. */
export function passports(cell: string): string[] {
  const parts = several(cell)
  return parts.length > 1 && parts.every((p) => p.length >= 5 && /(\d.*){3}/.test(p)) ? parts : [cell].filter(Boolean)
}

/** The first column with cells that say another thing than they did: numbers that a spreadsheet has rounded or given decimals, and dates whose month comes first, of which 03/04/1984 would be read as another day. */
export function misread(targets: Target[], mapping: Mapping, sheet: Sheet): { why: 'number' | 'month'; key: string; line: number } | undefined {
  for (const { key, holds } of targets) {
    const like = (form: RegExp) => sheet.rows.filter((r) => form.test(r.cells[Number(mapping[key]!.column)] ?? ''))
    if (holds === 'number') {
      const [first] = like(/^\d+([.,]\d+)?e\+\d+$|^\d+[.,]0+$/i)
      if (first) return { why: 'number', key, line: first.line }
    }
    if (holds === 'date') {
      const month = like(/^(0?\d|1[0-2])[\s./-](1[3-9]|2\d|3[01])[\s./-]\d/)
      if (month.length > like(/^(1[3-9]|2\d|3[01])[\s./-](0?\d|1[0-2])[\s./-]\d/).length) return { why: 'month', key, line: month[0]!.line }
    }
  }
  return undefined
}
