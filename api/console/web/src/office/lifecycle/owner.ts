import type { Schemas } from '../../api'

export const isSameOwner = (a: Schemas['Origin'] | undefined, b: Schemas['Origin']) =>
  a?.country === b.country && a.authority === b.authority
