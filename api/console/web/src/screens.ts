import type { Component } from 'svelte'
import type { Schemas } from './api'
import { referrals } from './referrals.svelte'
import Officer from './screens/Officer.svelte'
import { session } from './session.svelte'
import type { Key } from './words.svelte'

/**
 * One screen of the console. It renders a `<main id="content">` with one h1, which
 * is there from the start: it gets the focus. What is typed in it must outlive the
 * lock: keep it in a module, and forget it in `session.onwipe`.
 */
export type Screen = {
  /** Its address: #/at, or #/at/id for one thing in it. */
  at: string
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

/** Every screen, in the order of the navigation. One starts at the first that one may use. */
export const screens: Screen[] = [
  { at: 'search', title: 'nav.search', may: 'match.run', load: async () => ({ default: Officer }) },
  {
    at: 'shift', title: 'nav.shift', may: 'verdicts.give', role: 'officer', load: () => import('./shift/Shift.svelte'),
    waiting: () => referrals.unseen.length,
  },
  {
    at: 'second', title: 'nav.second', may: 'verdicts.read', load: () => import('./second/Queue.svelte'),
    waiting: () => session.waiting, watch: async () => (await import('./second/queue.svelte')).queue.start(),
  },
  { at: 'reports', title: 'nav.reports', may: 'verdicts.read', load: () => import('./second/Reports.svelte') },
  { at: 'manifest', title: 'nav.manifest', may: 'match.run', load: () => import('./manifest/Screen.svelte') },
  { at: 'entries', title: 'nav.entries', may: 'entries.read', load: () => import('./office/entries/Screen.svelte') },
  { at: 'documents', title: 'nav.documents', may: 'documents.read', load: () => import('./office/documents/Screen.svelte') },
  { at: 'partners', title: 'nav.partners', may: 'cluster.manage', load: () => import('./office/partners/Partners.svelte') },
  { at: 'accounts', title: 'nav.accounts', may: 'accounts.manage', load: () => import('./office/accounts/Accounts.svelte') },
  { at: 'nodes', title: 'nav.nodes', may: 'cluster.read', load: () => import('./office/cluster/Cluster.svelte') },
  { at: 'figures', title: 'nav.figures', may: 'calibration.read', load: () => import('./office/figures/Figures.svelte') },
  { at: 'cases', title: 'nav.cases', may: 'incidents.read', load: () => import('./office/cases/Screen.svelte') },
  { at: 'log', title: 'nav.log', may: 'audit.read', load: () => import('./office/audit/Screen.svelte') },
]
