import type { Schemas } from '../lib/api'

/** One line of a panel: what is the case, what to do or who can, and the screen on which to do it. */
export type Item = { level: 'good' | 'unknown' | 'warn' | 'bad'; text: string; note?: string; href?: string; order?: Schemas['Order'] }
