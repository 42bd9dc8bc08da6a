import './shell/opened'
import './lib/polyfill'
import { flushSync, mount } from 'svelte'
import App from './shell/App.svelte'
import { desk } from './desk/desk.svelte'
import { takeOver } from './shell/early'
import { listenForReaders } from './reader/burst'
import { to } from './shell/route.svelte'
import { session } from './account/session.svelte'
import { theme } from './ui/theme'
import { traveller } from './desk/traveller.svelte'
import { watchVersion } from './shell/upgrade.svelte'
import { preferred, speak } from './lib/words.svelte'

theme()
// In French if the words of another language do not come: better than nothing at all.
await speak(preferred()).catch(() => {})
session.onback.add(() => traveller.resume())
session.onwipe.add(() => desk.wipe())
listenForReaders({
  wants: () => (desk.open ? 'all' : session.may('verdicts.give') && ['in', 'locked'].includes(session.phase) ? 'certain' : 'none'),
  expect: () => desk.expectScan(),
  receive(lines) {
    if (!desk.open) location.hash = to('search')
    void desk.finishScan(lines)
  },
})
const known = session.start()
void known.then(watchVersion)
// Whoever was here before does not get to see the sign-in; others go on typing in it meanwhile.
if (!session.before) await known
const target = document.getElementById('app')!
takeOver(target, () => {
  mount(App, { target })
  flushSync()
})
// Refused where the browser was told to overlook the certificate: then it opens with the node alone.
navigator.serviceWorker?.register('/worker.js').catch(() => {})
