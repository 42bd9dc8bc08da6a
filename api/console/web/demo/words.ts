import { extend } from '../src/lib/words.svelte'
import en from './words/en'
import fr from './words/fr'
import pt from './words/pt'

export const t = await extend({
  fr: async () => ({ default: fr }), en: async () => ({ default: en }), pt: async () => ({ default: pt }),
})
