import { type Schemas, session } from '../shell/kit'

const nothing = () => ({
  token: null as Schemas['Token'] | null,
  invitation: null as Schemas['EdgePostInvitation'] | null,
  key: '',
  webhook: '',
  password: null as { login: string; password: string } | null,
})

/** The secret that is being shown its single time. A screen that locks itself does not lose it, and it goes with the person. */
export const once = $state(nothing())

session.onwipe.add(() => Object.assign(once, nothing()))
