import { extend } from '../lib/words.svelte'
import en from './words/en'
import fr from './words/fr'
import pt from './words/pt'

/** The names of the sections. They come with the page, so that the navigation works when nothing more can be loaded. */
export const t = await extend({
  fr: async () => ({ default: fr }), en: async () => ({ default: en }), pt: async () => ({ default: pt }),
})
