import { session } from '../account/session.svelte'
import { menuScreens, type Screen, screens } from './screens'

/** The part of the address that the console reads: #/screen/id. */
const read = () => /^#\/([^/]*)\/?(.*)$/.exec(location.hash)?.slice(1).map(decodeURIComponent) ?? ['', '']

let place = $state.raw(read())
addEventListener('hashchange', () => (place = read()))
// The next person is not told by the address what was open.
session.onwipe.add(() => {
  history.replaceState(null, '', location.pathname + location.search)
  place = read()
})

/** The screens that whoever is signed in may use. */
export const allowed = () => screens.filter((s) => session.may(s.may) && (!s.role || s.role === session.me?.role))

/** The screen that is open, undefined for accounts without any, and the id behind it. */
export const route = {
  get screen(): Screen | undefined {
    const all = allowed()
    return [...all, ...menuScreens].find((s) => s.at === place[0]) ?? all[0]
  },
  get id(): string {
    return this.screen?.at === place[0] ? (place[1] ?? '') : ''
  },
}

/** The address of a screen, or of one thing in it. */
export const to = (at: string, id = '') => `#/${at}${id && `/${encodeURIComponent(id)}`}`

/** The address of the guide's part on the screen that is open. */
export const toGuide = () => to('guide', route.screen?.at)

/** The address at which whoever is signed in compares a record's traveller with its entry. */
export const toComparison = (id: string) => to(session.may('verdicts.decide') ? 'second' : 'shift', id)

/** Puts the focus on the heading of the screen, where its reading begins. */
export function begin() {
  const title = document.querySelector<HTMLElement>('main h1')
  // The focus stays with somebody who is typing his next search, or going from tab to tab.
  if (!title || document.querySelector('header [role=search]:focus-within, [role=tab]:focus')) return
  title.tabIndex = -1
  title.focus({ preventScroll: true })
  scrollTo({ top: 0 })
}
