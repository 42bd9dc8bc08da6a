/** The sections of the navigation, in their order. */
export const sections = ['today', 'border', 'lists', 'country'] as const

export type Section = (typeof sections)[number]
