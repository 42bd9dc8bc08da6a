// What the node knows now of a record's entry. What to do about it is in the record's instruction alone.
import type { Schemas } from '../lib/api'

type WithEntry = { entry_now?: Schemas['EntryNow'] } | null | undefined
export type Facts = Omit<Schemas['EntryNow'], 'ended' | 'end_kind' | 'advice'>

export const readFacts = (record: WithEntry): Facts | undefined => record?.entry_now

/** Returns how the alert has ended, or undefined while it is in force. An ending is not an order to release. */
export const readEnding = (record: WithEntry) => record?.entry_now?.end_kind ?? record?.entry_now?.ended
