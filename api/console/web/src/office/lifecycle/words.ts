import { extend } from '../../lib/words.svelte'

/** The words for ending, merging and reviewing entries. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
