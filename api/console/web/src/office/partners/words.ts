import { extend } from '../../lib/words.svelte'

/** The words of what keeps lists from flowing. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
