import { answer, api, fields, listed, type Schemas, type Sending, t, word } from '../office/kit'

/** For each form, the entry of whose conflicts its user was told. */
const toldOf = new WeakMap<Sending, string | null>()

/** The header that has the node refuse to join persons who differ, until the user was told. */
export const refuseConflicts = (sending: Sending, other: string | null) => ({ 'X-Refuse-Conflicts': toldOf.get(sending) !== other })

/** Turns such a refusal into a question, which sending the form again answers. */
export function askAboutConflicts(sending: Sending, other: string | null) {
  const conflicts = fields(sending.problem).filter((f) => f.code === 'identity_conflict')
  if (!conflicts.length) return
  toldOf.set(sending, other)
  sending.problem = t('conflict.ask', { fields: listed(conflicts.map((f) => word('conflict', f.pointer?.slice(1) ?? ''))) })
}

/** Links an entry with another warrant for its person. null removes the link. */
export function writeLink(sending: Sending, entry: Schemas['Entry'], other: string | null, reason: string) {
  const body = { same_person_as: other, reason }
  const header = { 'If-Match': `"${entry.revision}"`, ...refuseConflicts(sending, other) }
  return sending.run([entry.id, entry.revision, body], (key, signal) => answer(api.PATCH('/v1/entries/{entry}', {
    params: { path: { entry: entry.id }, header: { ...header, 'Idempotency-Key': key } }, body, signal,
  })))
}
