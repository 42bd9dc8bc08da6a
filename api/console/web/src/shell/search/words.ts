import { extend } from '../../lib/words.svelte'

/** The words of the header's search box. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
