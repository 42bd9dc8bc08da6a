import { extend } from '../../lib/words.svelte'

/** The words of changing several entries at once. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
