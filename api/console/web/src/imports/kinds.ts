import type { Schemas } from '../lib/api'
import type { Choices } from '../office/choices'

/** A field that the user can supply for the lines that lack it. */
export type Setting = {
  /** Its key in the request's `set`. */
  key: string
  options?: Choices
  hint?: string
  isDate?: boolean
  /** The value that is proposed when the node asks for the field. */
  proposed?: string
}

/** A line as the node read it, with the id under which it is written. */
export type Line = Schemas['ListLine'] & { id: string }

/** One request of an import. key is its idempotency key. */
export type Part = { batch: string; label: string; lines: Line[]; dryRun: boolean; key: string; signal: AbortSignal }

/** What differs between a list of entries and a list of reported documents. */
export type Kind = {
  name: 'entries' | 'documents'
  listSettings: () => Setting[]
  /** What a word of the file can mean, by the code of the problem that says that the node does not know it. */
  listMeanings: () => Record<string, Choices>
  /** The columns of the plan, and what a row has in them. line is undefined for a row that is not sent. */
  planFields: string[]
  describeRow: (step: Schemas['PlanStep'], line?: Schemas['ListLine']) => (string | undefined)[]
  send: (part: Part) => Promise<Schemas['ImportReport']>
  undo: (batch: string, reason: string, key: string, signal: AbortSignal) => Promise<Schemas['UndoReport']>
}
