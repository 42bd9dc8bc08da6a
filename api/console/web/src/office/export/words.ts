import { extend } from '../../lib/words.svelte'

/** The words of exporting the list. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
