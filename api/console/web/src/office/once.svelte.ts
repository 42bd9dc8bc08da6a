import { type Schemas, session } from '../shell/kit'

const nothing = () => ({
  token: null as Schemas['Token'] | null,
  invitation: null as Schemas['EdgePostInvitation'] | null,
  key: '',
  webhook: '',
  password: null as { login: string; password: string } | null,
  card: '',
  incident: { title: '', known: '', text: '' },
  request: { kind: 'access', title: '', received: '', name: '', birth: '', number: '', contact: '', proof: '' },
  step: { of: '', text: '' },
})

/**
 * What is shown a single time, and what takes long to type, such as a card that somebody
 * reads out: a screen that locks itself meanwhile does not lose it. It goes when somebody
 * else sits down.
 */
export const once = $state(nothing())

/** Forgets what was typed into a form that is sent or given up. */
export const over = (form: 'incident' | 'request') => void Object.assign(once, { [form]: nothing()[form] })

session.onwipe.add(() => Object.assign(once, nothing()))
