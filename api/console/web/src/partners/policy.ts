import { answer, api, type Schemas } from '../lib/api'
import { confirmCost } from '../office/cost'
import type { Sending } from '../office/send.svelte'

export const groups = ['identity', 'photo', 'templates', 'documents', 'case', 'objects'] as const
export const categories = ['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const

/** Puts a policy in the place of the one that it was made from. */
export const decide = async (sending: Sending, was: Schemas['SharingPolicy'], change: Partial<Schemas['SharingPolicy']>) => {
  const body = { revision: was.revision, grants: was.grants, caveats: was.caveats, ...(was.services && { services: was.services }), ...change }
  if (!(await confirmCost({ policy: body }))) return
  return sending.run(body, (key, signal) => answer(api.PUT('/v1/sharing-policy', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
}

/** What ticked groups and categories mean. Without a category nothing is shown: a grant that names none is of all. */
export const shown = (seen: string[], about: string[]) => ({
  groups: (about.length ? seen : []) as Schemas['FieldGroup'][],
  ...(about.length && about.length < categories.length && { categories: about as Schemas['Category'][] }),
})
