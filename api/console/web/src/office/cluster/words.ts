import { extend } from '../../lib/words.svelte'

/** The words of a node's backup, key files, webhooks and edge posts. */
export const t = await extend({ fr: () => import('./words/fr'), en: () => import('./words/en'), pt: () => import('./words/pt') })
