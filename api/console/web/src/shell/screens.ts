import type { Component } from 'svelte'
import { session } from '../account/session.svelte'
import Officer from '../desk/Desk.svelte'
import type { Schemas } from '../lib/api'
import type { Key } from '../lib/words.svelte'
import { referrals } from '../referral/referrals.svelte'
import type { loaders } from './officescreens'
import type { Section } from './sections'

/**
 * One screen of the console. It renders a `<main id="content">` with one h1, which
 * is there from the start: it gets the focus. What is typed in it must outlive the lock.
 * Kept.svelte sees to that for the office; a screen of the border keeps it in a module, and forgets it in `session.onwipe`.
 */
export type Screen = {
  /** Its address: #/at, or #/at/id for one thing in it. */
  at: string
  /** Its section of the navigation. */
  in: Section
  /** Its name in the navigation. */
  title: Key
  /** The permission that it needs. */
  may: string
  /** The only role that it is for, if other roles with that permission have a better screen. */
  role?: Schemas['Role']
  /** Gives its component; what officers don't use is loaded when it is opened. */
  load: () => Promise<{ default: Component<{ id: string }> | Component }>
  /** How much waits there, and what keeps that number true while somebody is signed in. */
  waiting?: () => number
  watch?: () => Promise<void>
}

const loadOffice = (at: keyof typeof loaders): Screen['load'] => async () => (await import('./officescreens')).loaders[at]()

/** Every screen, in the order that it has in its section. One starts at the first that one may use. */
export const screens: Screen[] = [
  { at: 'today', in: 'today', title: 'nav.today' as Key, may: 'cluster.read', load: loadOffice('today') },
  {
    at: 'second', in: 'border', title: 'nav.second', may: 'verdicts.read', load: loadOffice('second'),
    waiting: () => session.waiting,
    // An auditor's console reads the queue only when it is opened, since each read stands in the log.
    watch: async () => (session.may('verdicts.decide') ? (await import('../stop/queue.svelte')).queue.start() : undefined),
  },
  { at: 'search', in: 'border', title: 'nav.search', may: 'verdicts.give', load: async () => ({ default: Officer }) },
  {
    at: 'shift', in: 'border', title: 'nav.shift', may: 'verdicts.give', role: 'officer', load: () => import('../shift/Shift.svelte'),
    waiting: () => referrals.unseen.length,
  },
  { at: 'reports', in: 'border', title: 'nav.reports', may: 'verdicts.read', load: loadOffice('reports') },
  { at: 'manifest', in: 'border', title: 'nav.manifest', may: 'verdicts.give', load: () => import('../manifest/Screen.svelte') },
  { at: 'objects', in: 'border', title: 'nav.objects', may: 'verdicts.give', load: () => import('../objects/Screen.svelte') },
  { at: 'entries', in: 'lists', title: 'nav.entries', may: 'entries.read', load: loadOffice('entries') },
  { at: 'documents', in: 'lists', title: 'nav.documents', may: 'documents.read', load: loadOffice('documents') },
  { at: 'imports', in: 'lists', title: 'nav.imports' as Key, may: 'entries.write', load: loadOffice('imports') },
  { at: 'nodes', in: 'country', title: 'nav.nodes', may: 'cluster.read', load: loadOffice('nodes') },
  { at: 'partners', in: 'country', title: 'nav.partners', may: 'cluster.manage', load: loadOffice('partners') },
  { at: 'figures', in: 'country', title: 'nav.figures', may: 'calibration.read', load: loadOffice('figures') },
  { at: 'cases', in: 'country', title: 'nav.cases', may: 'incidents.read', load: loadOffice('cases') },
  { at: 'log', in: 'country', title: 'nav.log', may: 'audit.read', load: loadOffice('log') },
  { at: 'accounts', in: 'country', title: 'nav.accounts', may: 'accounts.manage', load: loadOffice('accounts') },
]

/** The screens that every account opens from the menu. */
export const menuScreens: Screen[] = [
  { at: 'guide', in: 'country', title: 'menu.guide', may: '', load: () => import('./Guide.svelte') },
  { at: 'password', in: 'country', title: 'menu.password', may: '', load: () => import('../account/PasswordScreen.svelte') },
]
