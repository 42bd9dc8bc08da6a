/** The sections of the navigation in their order, each with its icon as a path on a grid of 24. */
export const sections = [
  { name: 'today', icon: 'M4 4h6v9H4zM14 4h6v4h-6zM14 12h6v8h-6zM4 17h6v3H4z' },
  { name: 'border', icon: 'M5 3h14v18H5zM9 10a3 3 0 1 0 6 0a3 3 0 1 0-6 0M9 17h6' },
  { name: 'lists', icon: 'M9 6h11M9 12h11M9 18h11M4 6h1M4 12h1M4 18h1' },
  { name: 'oversight', icon: 'M4 4v16h16M9 16v-4M14 16V7M19 16v-6' },
  { name: 'system', icon: 'M4 4h16v6H4zM4 14h16v6H4zM8 7h1M8 17h1' },
] as const

export type Section = (typeof sections)[number]['name']
