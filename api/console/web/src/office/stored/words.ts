import { extend } from '../../lib/words.svelte'

/** The words of checking and re-encoding the stored photos. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
