/** The sections of the navigation, in their order. */
export const sections = ['today', 'border', 'lists', 'oversight', 'system'] as const

export type Section = (typeof sections)[number]
