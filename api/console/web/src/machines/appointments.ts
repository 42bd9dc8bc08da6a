import type { Schemas } from '../lib/api'

/** Reports whether an account of an edge post could decide there, once its home has appointed it. */
export const canBeAppointed = ({ key, closed, role }: Schemas['PostAccount']) =>
  !key && !closed && (role === 'supervisor' || role === 'administrator')

/** Reports whether an edge post is at work with nobody who may decide there. */
export const lacksSupervisor = ({ state, accounts = [] }: Schemas['EdgePost']) =>
  state === 'joined' && !accounts.some((account) => canBeAppointed(account) && account.decides && !account.disabled)
