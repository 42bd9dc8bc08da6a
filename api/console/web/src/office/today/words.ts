import { extend } from '../../lib/words.svelte'

/** The words of the page on which supervisors and administrators start. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
