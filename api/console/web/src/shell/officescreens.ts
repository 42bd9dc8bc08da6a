// The office's screens are imported here, so that the officer's first screen does not carry the names of all their files.
export const loaders = {
  today: () => import('../today/Today.svelte'),
  second: () => import('../stop/Screen.svelte'),
  reports: () => import('../stop/Reports.svelte'),
  entries: () => import('../list/Screen.svelte'),
  documents: () => import('../list/documents/Screen.svelte'),
  imports: () => import('../imports/Screen.svelte'),
  nodes: () => import('../upkeep/Cluster.svelte'),
  partners: () => import('../feed/Partners.svelte'),
  figures: () => import('../audit/reports/Figures.svelte'),
  cases: () => import('../audit/incidents/Screen.svelte'),
  log: () => import('../audit/log/Screen.svelte'),
  accounts: () => import('../account/accounts/Accounts.svelte'),
}
