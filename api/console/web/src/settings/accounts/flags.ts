import type { Item } from '../../today/item'
import type { Schemas } from '../../lib/api'
import { advice } from '../../lib/words.svelte'
import { to } from '../../shell/route.svelte'

/** The lines for Today on the services, keys and second factors that somebody must decide on. */
export const listServiceFlags = (status: Schemas['ClusterStatus']): Item[] =>
  [...(status.service_flags ?? []).map((flag) => flag.advice), ...(status.access_warnings ?? [])]
    .map((words) => ({ level: 'warn', text: advice(words), href: to('accounts') }))
