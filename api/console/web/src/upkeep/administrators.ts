import { answer, api, knowPeople, session, t, who } from '../office/kit'

/** Finds the names of the accounts and API keys that have decided something. Other roles only learn that it was an administrator. */
export async function readAdministrators(): Promise<(id?: string) => string> {
  const mayRead = session.may('accounts.manage')
  const [keys] = mayRead ? await Promise.all([answer(api.GET('/v1/keys')).catch(() => undefined), knowPeople()]) : []
  return (id = '') => {
    const key = keys?.items.find((one) => one.id === id)
    if (key) return t('by.key', { name: key.label })
    return id.startsWith(who(id)) ? t('by.administrator') : who(id)
  }
}
