import { extend } from '../lib/words.svelte'

/** The words of changing a password, and of signing in by other ways. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
