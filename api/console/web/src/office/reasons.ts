import { formatMessage } from '../lib/message'
import { lang } from '../lib/words.svelte'
import en from '../shared/noted.en'
import fr from '../shared/noted.fr'
import pt from '../shared/noted.pt'

/** Puts a reason that Vigie has stored by itself, in English, into the reader's language. What a person has typed stays as it is. */
export function wordReason(reason = ''): string {
  for (const [stored, text] of Object.entries({ en, fr, pt }[lang()])) {
    const found = new RegExp(`^${stored.replace(/\{(\w+)\}/g, '(?<$1>.*)')}$`).exec(reason)
    if (found) return formatMessage(text, found.groups ?? {}, lang())
  }
  return reason
}
