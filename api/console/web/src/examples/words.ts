import { extend } from '../lib/words.svelte'

/** The words of the examples of a demonstration. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
