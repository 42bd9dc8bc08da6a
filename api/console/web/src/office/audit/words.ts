import { extend } from '../../lib/words.svelte'

/** The words for what stands in the log, beside those of the other screens. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
