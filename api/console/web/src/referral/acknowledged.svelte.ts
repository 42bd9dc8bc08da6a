import { session } from '../account/session.svelte'
import { readFacts } from './facts'
import { findOverride, isDismissal, isRequest, readStage, type Standing } from './standing'

// The device remembers what each officer has acknowledged, so that a reload neither loses a notice nor repeats one.
// It stores pairs of checksums: one of the account and the record, and one of what was shown.
type Pair = [record: number, shown: number]
const storageKey = 'acknowledged'
const maxPairs = 1000

function loadPairs(): Pair[] {
  try {
    return JSON.parse(localStorage.getItem(storageKey) ?? '[]') as Pair[]
  } catch {
    return []
  }
}

let pairs = $state.raw(loadPairs())

/** Gives the 32-bit FNV-1a hash of some values. */
const hashValues = (...values: unknown[]) =>
  [...JSON.stringify(values)].reduce((sum, c) => Math.imul(sum ^ c.charCodeAt(0), 0x01000193), 0x811c9dc5)

function makePair(record: Standing): Pair {
  const now = readFacts(record)
  // Whoever has read the order to release need not read that it was carried out.
  const stage = readStage(record) === 'closed' ? 'release' : readStage(record)
  const orders: unknown[] = []
  if (stage !== 'release' && !isDismissal(stage)) orders.push(now?.action, now?.warnings, now?.unknown, record.measure === 'released')
  if (stage === 'compare_again') orders.push(now?.revision)
  if (record.conflict) orders.push(record.conflict)
  return [hashValues(session.me?.id, record.id), hashValues(stage, orders)]
}

/** Notes that the officer knows how a record stands now. */
export function acknowledge(record: Standing) {
  const [key, shown] = makePair(record)
  pairs = [...loadPairs().filter(([other]) => other !== key).slice(1 - maxPairs), [key, shown]]
  localStorage.setItem(storageKey, JSON.stringify(pairs))
}

/** Reports whether a record says something that the officer has not acknowledged on this device. */
export function isUnacknowledged(record: Standing): boolean {
  const [key, shown] = makePair(record)
  const known = pairs.find(([other]) => other === key)
  if (record.conflict) return known?.[1] !== shown
  // A colleague's record that the officer has not taken over is news only while it asks something of the whole post.
  if (record.colleague && !known) return Boolean(findOverride(record) || isRequest(record))
  if (readStage(record) === 'closed' && !(known && record.measure === 'released')) return false
  // A dismissal of which this device never knew may be the officer's own, given on another device.
  return known ? known[1] !== shown : !isDismissal(readStage(record))
}
