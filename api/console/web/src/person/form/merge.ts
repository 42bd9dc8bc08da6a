/** Whose value to keep for each field that two people changed differently. A nested field is named like `parents.father`. */
export type Choices = Record<string, 'mine' | 'theirs'>

const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b)
const isGroup = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Each box of a set is a field of its own: what either person has ticked or unticked holds. */
function mergeTicks([base = [], mine = [], theirs = []]: (string[] | undefined)[]): string[] {
  return [...new Set([...mine, ...theirs])].filter((tick) => !base.includes(tick) || (mine.includes(tick) && theirs.includes(tick)))
}

/**
 * Merges two edits of one base, field by field. A list counts as one field. `clashes` names the fields that both changed
 * differently and that have no choice yet; `value` is complete only when there is none.
 */
export function mergeEdits<T extends object>(base: T, mine: T, theirs: T, choices: Choices): { value: T; clashes: string[] } {
  const clashes: string[] = []
  function merge(versions: unknown[], path: string): unknown {
    const [base, mine, theirs] = versions
    if (isSame(mine, base)) return theirs
    if (isSame(theirs, base) || isSame(theirs, mine)) return mine
    if (path === 'warnings') return mergeTicks(versions as (string[] | undefined)[])
    if (versions.some(isGroup)) {
      const groups = versions.map((version) => (version ?? {}) as Record<string, unknown>)
      const keys = Object.keys(Object.assign({}, ...groups))
      return Object.fromEntries(keys.map((key) => [key, merge(groups.map((group) => group[key]), path ? `${path}.${key}` : key)]))
    }
    if (!choices[path]) clashes.push(path)
    return choices[path] === 'theirs' ? theirs : mine
  }
  return { value: merge([base, mine, theirs], '') as T, clashes }
}
