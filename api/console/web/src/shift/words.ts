import { extend } from '../lib/words.svelte'

/** The words of the shift's screen beside those of the whole console. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
