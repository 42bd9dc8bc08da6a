import { type Schemas, session } from '../shell/kit'
import { isSameOffice } from './services'

export const isSameOwner = (a: Schemas['Origin'] | undefined, b: Schemas['Origin']) =>
  a?.country === b.country && isSameOffice(a.authority, b.authority)

/** Reports whether a record belongs to the service of whoever is signed in. It is false until the cluster is known. */
export const isOwn = (origin: Schemas['Origin'] | undefined, cluster: Schemas['ClusterStatus'] | null): boolean =>
  !!cluster && isSameOwner(origin, { ...cluster.origin, authority: session.me?.authority || cluster.origin.authority })
