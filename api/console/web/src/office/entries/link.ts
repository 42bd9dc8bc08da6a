import { answer, api, type Schemas } from '../../api'
import type { Sending } from '../send.svelte'

/** Links an entry with another warrant for its person. null removes the link. */
export function writeLink(sending: Sending, entry: Schemas['Entry'], other: string | null, reason: string) {
  const body = { same_person_as: other, reason }
  return sending.run([entry.id, entry.revision, body], (key, signal) => answer(api.PATCH('/v1/entries/{entry}', {
    params: { path: { entry: entry.id }, header: { 'If-Match': `"${entry.revision}"`, 'Idempotency-Key': key } },
    headers: { 'Content-Type': 'application/merge-patch+json' }, body, signal,
  })))
}
