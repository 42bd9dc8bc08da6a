import type { Schemas } from '../../api'
import { to } from '../../route.svelte'
import { advice } from '../../words.svelte'
import type { Item } from '../today/item'

/** The lines for Today on the services that somebody must decide on. */
export const listServiceFlags = (status: Schemas['ClusterStatus']): Item[] =>
  (status.service_flags ?? []).map((flag) => ({ level: 'warn', text: advice(flag.advice), href: to('accounts') }))
