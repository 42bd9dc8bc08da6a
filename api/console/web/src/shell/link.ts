import { session } from '../account/session.svelte'
import type { Schemas } from '../lib/api'
import { age, colon, country, t } from '../lib/words.svelte'

/** Returns how old the node's list is by now, in milliseconds. */
export const readListAge = () => session.me!.stamp.age_ms + session.now - session.heard

/** Reports whether the node answers, and has a current list. */
export const isLinkWell = () => session.reachable && session.me!.stamp.connected && readListAge() < 60_000

/** Says how old the lists of some partners are by now. */
export function wordAges(partners: NonNullable<Schemas['Stamp']['partners']>) {
  const ages = partners.map((p) => `${country(p.origin)} ${age(p.age_ms + session.now - session.heard)}`)
  return t('lead.list') + colon() + ages.join(' · ')
}
