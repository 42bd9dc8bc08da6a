import { extend } from '../lib/words.svelte'

/** The words of reading a document's picture or chip. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
