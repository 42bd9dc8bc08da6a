import { date, extend, lang } from '../lib/words.svelte'

const both = <A, B>(entries: { default: A }, service: { default: B }) => ({ default: { ...entries.default, ...service.default } })

/** The words of the administrator's screens, those of entries and those of the service, beside those of the whole console. */
export const t = await extend({
  fr: async () => both(await import('./words/fr'), await import('./service/words/fr')),
  en: async () => both(await import('./words/en'), await import('./service/words/en')),
  pt: async () => both(await import('./words/pt'), await import('./service/words/pt')),
})

/** Writes the day of an instant in UTC, such as 05/01/2027. */
export const day = (iso: string) => date(new Date(iso).toISOString().slice(0, 10))

/** A number as the language writes it. */
export const number = (n: number) => new Intl.NumberFormat(lang()).format(n)

/** Bytes as people say them. */
export const size = (bytes: number) => (bytes < 1e9 ? t('size.mega', { n: number(Math.ceil(bytes / 1e6)) }) : t('size.giga', { n: number(Math.round(bytes / 1e8) / 10) }))
