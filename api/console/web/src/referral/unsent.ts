// A referral stays on the device until the node has taken it, so that whoever signs in next can send it.

/** A referral holds the lead's receipt and an entry's id, and nothing of the traveller. `at` is in Unix milliseconds. */
export type UnsentReferral = { login: string; at: number; query: string; receipt: string; entry_id: string }

const prefix = 'referral:'
const makeKey = (referral: UnsentReferral) => prefix + referral.query + referral.entry_id

export const keepUnsent = (referral: UnsentReferral) => localStorage.setItem(makeKey(referral), JSON.stringify(referral))

export const dropUnsent = (referral: UnsentReferral) => localStorage.removeItem(makeKey(referral))

export const listUnsent = () =>
  Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => JSON.parse(localStorage.getItem(key)!) as UnsentReferral)
