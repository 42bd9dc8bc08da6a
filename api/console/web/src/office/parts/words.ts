import { extend } from '../../lib/words.svelte'

/** The words for edits that meet or would be lost, and for posts to call, beside those of the whole console. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
