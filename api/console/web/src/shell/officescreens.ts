// The office's screens are imported here, so that the officer's first screen does not carry the names of all their files.
export const loaders = {
  today: () => import('../today/Today.svelte'),
  second: () => import('../stop/Screen.svelte'),
  reports: () => import('../stop/Reports.svelte'),
  entries: () => import('../lists/Screen.svelte'),
  documents: () => import('../lists/documents/Screen.svelte'),
  imports: () => import('../imports/Screen.svelte'),
  nodes: () => import('../machines/Cluster.svelte'),
  partners: () => import('../partners/Partners.svelte'),
  figures: () => import('../oversight/reports/Figures.svelte'),
  cases: () => import('../oversight/incidents/Screen.svelte'),
  log: () => import('../oversight/log/Screen.svelte'),
  accounts: () => import('../settings/accounts/Accounts.svelte'),
}
