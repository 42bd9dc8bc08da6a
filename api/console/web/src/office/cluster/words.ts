import { extend } from '../../words.svelte'

/** The words of a node's backup, key files and webhooks. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
