import { session } from '../../account/session.svelte'

export const pageSize = 50
/** The most rows that the node gives in one answer, and so the most in a selection. */
export const maxSelected = 500

/** What a table asks its source for. The sort is a column's name, with a minus sign for the reverse order. */
export type Query = { words: string; sort: string; offset: number; limit: number; consistency: 'leader' | 'local' }
export type Page<Row> = { items: Row[]; total?: number; incomplete?: boolean }
export type Column = { head: string; sort?: string }

/** Where a reader is in a table. It outlasts other screens, is never put into the address, and goes with the person. */
export class Place<Row extends { id: string }, Filters extends Record<string, string>> {
  /** What stands in the search box, and what was last searched for. */
  typed = $state('')
  words = $state('')
  filters = $state({} as Filters)
  /** Empty until the reader chooses an order. */
  sort = $state('')
  offset = $state(0)
  selected = $state.raw<Row[]>([])
  /** The page that is on the screen, with the words and filters that it answers. The fields may hold others by now. */
  shown = $state.raw<Page<Row> & { words: string; filters: Filters }>()
  /** The row that was opened last, which gets the focus back. */
  opened = ''
  /** Reads the first page. It is set while the table is on the screen. */
  reload: (() => void) | undefined

  constructor(private readonly usualFilters: Filters) {
    this.reset()
    session.onwipe.add(() => this.reset())
  }

  reset(filters: Partial<Filters> = {}): void {
    this.typed = this.words = this.sort = this.opened = ''
    this.filters = { ...this.usualFilters, ...filters }
    this.offset = 0
    this.selected = []
    this.shown = undefined
  }

  /** Searches for words without any filter: at once if the table is on the screen, and otherwise when it opens. */
  search(words: string): void {
    this.reset()
    this.typed = this.words = words
    this.reload?.()
  }

  isSelected(row: Row): boolean {
    return this.selected.some(({ id }) => id === row.id)
  }

  select(rows: Row[], isOn: boolean): void {
    const others = this.selected.filter(({ id }) => !rows.some((row) => row.id === id))
    this.selected = isOn ? [...others, ...rows] : others
  }
}

/** Puts a search into a header, which no proxy logs as it does an address. */
export const makeSearchHeader = (words: string): { 'X-Vigie-Search'?: string } =>
  words ? { 'X-Vigie-Search': encodeURIComponent(words) } : {}
