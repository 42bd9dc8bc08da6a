import { untrack } from 'svelte'
import { answer, api, session } from '../shell/kit'

let logins = $state.raw<Record<string, string>>({})
let asked = false

/** Forgets who is who. */
function wipePeople() {
  logins = {}
  asked = false
}

session.onwipe.add(wipePeople)

/** Reads the logins of accounts, once, if whoever is signed in may. An effect that calls it does not run again with each look at the session. */
export async function knowPeople() {
  if (asked || !untrack(() => session.may('accounts.manage'))) return
  asked = true
  try {
    const { items } = await answer(api.GET('/v1/users', { params: { query: { consistency: 'local' } } }))
    logins = Object.fromEntries(items.map((u) => [u.id, u.login]))
  } catch {
    asked = false // ids are shown meanwhile
  }
}

/** The login of an account where it is known, else the beginning of its id. */
export const who = (id: string) => logins[id] ?? id.slice(0, 13)
