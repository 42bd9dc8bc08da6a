// A tab that stays open across an upgrade lacks the new version's screens and warnings, so it reloads as soon as that loses nothing.
import { session } from '../account/session.svelte'
import { desk } from '../desk/desk.svelte'
import { why } from '../desk/request.svelte'
import { traveller } from '../desk/traveller.svelte'
import { route } from './route.svelte'

const ownScript = document.querySelector('script[type=module]')?.getAttribute('src')

/** The node's console, if it is another than this one. It stays known after signing out. */
let newScript = $state('')
export const isOutdated = (): boolean => newScript !== ''

/** Each reports whether a screen of the border holds something unsaved in a module. */
export const unsavedWork: (() => boolean)[] = []

const isAtBorder = (): boolean => ['search', 'shift', 'second', 'today'].includes(route.screen?.at ?? '')

/** The other screens may keep a file or a draft after they are left, so any input there counts until signing out. */
let hasOtherWork = false
let touchedAt = 0

function isBetweenTravellers(): boolean {
  const isAtRest = session.phase === 'out' || (['in', 'locked'].includes(session.phase) && isAtBorder() && !route.id)
  const hasTraveller = !traveller.empty || traveller.unsearched || desk.held || desk.reading
  const isSending = session.unsent || session.attaching || session.hasUntreatedLead()
  const isSigningIn = [...document.querySelectorAll<HTMLInputElement>('[autocomplete$=password]')].some((field) => field.value)
  const isBusy = Date.now() - touchedAt < 2000 || isSigningIn || document.querySelector('dialog[open]')
  return isAtRest && !hasTraveller && !isSending && !isBusy && !hasOtherWork && !unsavedWork.some((holds) => holds())
}

/** Reloads, and keeps the purpose and the reason that go from one traveller to the next. */
export function reloadConsole(): void {
  sessionStorage.setItem('upgrade', JSON.stringify([newScript, session.me?.id, why.purpose, why.reason]))
  location.reload()
}

export function watchVersion(): void {
  const [triedScript, account, purpose, reason] = JSON.parse(sessionStorage.getItem('upgrade') ?? '[]') as string[]
  sessionStorage.removeItem('upgrade')
  if (account && account === session.me?.id) Object.assign(why, { purpose, reason })
  session.onwipe.add(() => (hasOtherWork = false))
  addEventListener('input', () => (hasOtherWork ||= session.phase === 'in' && !isAtBorder()), true)
  for (const kind of ['pointerdown', 'keydown']) addEventListener(kind, () => (touchedAt = Date.now()), true)
  const timer = setInterval(() => {
    const script = session.me?.console
    if (script) newScript = script === ownScript ? '' : script
    // A slow link may give the old page again. The person then chooses when to try once more.
    if (!newScript || newScript === triedScript || !session.reachable || !isBetweenTravellers()) return
    clearInterval(timer)
    reloadConsole()
  }, 500)
}
