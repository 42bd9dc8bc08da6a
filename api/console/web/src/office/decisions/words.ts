import { extend } from '../../lib/words.svelte'

/** The words of what this country decides on its partners' lists. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
