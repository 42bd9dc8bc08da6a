import { extend } from '../../lib/words.svelte'

/** The words that say when entries alert. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
