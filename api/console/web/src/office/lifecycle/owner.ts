import type { Schemas } from '../../api'
import { isSameOffice } from '../services'

export const isSameOwner = (a: Schemas['Origin'] | undefined, b: Schemas['Origin']) =>
  a?.country === b.country && isSameOffice(a.authority, b.authority)
