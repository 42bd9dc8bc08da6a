// Which row of a file has led to which record. The node erases a freed traveller's papers, so only this tab can tell, until the sign-out.
// A note holds ids alone, under the digest of the file.
import { referrals } from '../referral/referrals.svelte'
import type { Passenger } from './passenger.svelte'

type Note = Record<string, string | undefined>

export async function digestFile(content: string): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(content))
  return `manifest:${new Uint32Array(digest).join('.')}`
}

const readNote = (digest: string): Note => JSON.parse(sessionStorage.getItem(digest) ?? '{}')
const findRecord = (id?: string) => referrals.items?.find((record) => record.id === id)
/** A decision holds for one row, and for the entry as it was compared. */
const nameLead = ({ row, check }: Passenger, entry: string) => [row.position, entry, check.verdicts[entry]?.revision].join()

/** Returns when the file led to a traveller who has since been decided on. The node lists such a record for 12 hours. */
export async function findCrossing(digest: string): Promise<string | undefined> {
  const ids = Object.values(readNote(digest))
  if (ids.length) await referrals.read()
  return ids.map(findRecord).find((record) => record && record.status !== 'possible')?.searched_at
}

export function noteRecords(digest: string, passengers: Passenger[]) {
  const note = readNote(digest)
  for (const passenger of passengers) {
    for (const [entry, form] of Object.entries(passenger.check.verdicts)) note[nameLead(passenger, entry)] = findRecord(form.record?.id)?.id
  }
  if (Object.values(note).some(Boolean)) sessionStorage.setItem(digest, JSON.stringify(note))
  else sessionStorage.removeItem(digest)
}

/** Lets a row follow the records that it has led to on this crossing. */
export function followRecords(digest: string, passenger: Passenger) {
  for (const [entry, form] of Object.entries(passenger.check.verdicts)) {
    const record = findRecord(readNote(digest)[nameLead(passenger, entry)])
    if (record) form.join({ ...record, ticket: record.stop?.ticket })
  }
}
