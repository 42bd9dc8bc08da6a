import { answer, api, type Schemas, t } from '../../office/kit'
import { type Page, Place, type Query } from '../../office/table/place.svelte'

type User = Schemas['User']
type SortedField = 'login' | 'role' | 'post' | 'created_at'

export const place = new Place<User, { role: string; standing: string }>({ role: '', standing: '' })

export const findStanding = (u: User): 'disabled' | 'new' | 'active' => (u.disabled ? 'disabled' : u.must_change ? 'new' : 'active')

export const listRoles = () =>
  (['officer', 'supervisor', 'administrator', 'keeper', 'auditor'] as const).map((role) => [role, t(`role.${role}`)] as const)

export const patchUser = (user: string, body: Schemas['UserPatch'], key: string, signal: AbortSignal) =>
  answer(api.PATCH('/v1/users/{user}', { params: { path: { user }, header: { 'Idempotency-Key': key } }, body, signal }))

const fold = (text: string): string => text.normalize('NFD').replace(/[\p{M}'’]/gu, '').toLowerCase()
const collator = new Intl.Collator(undefined, { numeric: true })

/** Makes a page of the accounts, which the node gives all at once. */
export function selectPage(users: User[], { words, sort, offset, limit }: Query): Page<User> {
  const { role, standing } = place.filters
  const sought = fold(words).split(' ')
  const found = users.filter((u) => {
    const text = fold([u.login, u.full_name, u.post, u.authority].join(' '))
    return (!role || u.role === role) && (!standing || findStanding(u) === standing) && sought.every((word) => text.includes(word))
  })
  const field = sort.replace('-', '') as SortedField
  found.sort((a, b) => collator.compare(a[field] ?? '', b[field] ?? ''))
  if (sort.startsWith('-')) found.reverse()
  return { items: found.slice(offset, offset + limit), total: found.length }
}
