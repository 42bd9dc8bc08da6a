import { extend } from '../../lib/words.svelte'

/** The words of the known posts and services. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
