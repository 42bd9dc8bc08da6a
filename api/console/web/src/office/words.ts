import { date, extend, type Lang, lang } from '../lib/words.svelte'

type Parts = typeof import('./words/fr').default & typeof import('../person/words/fr').default &
  typeof import('../list/words/fr').default & typeof import('../imports/words/fr').default &
  typeof import('../today/words/fr').default & typeof import('../upkeep/words/fr').default &
  typeof import('../feed/words/fr').default &
  typeof import('../audit/words/fr').default & typeof import('../account/words/fr').default
export type Key = keyof Parts

const files = import.meta.glob<object>('../{office,person,list,imports,today,upkeep,feed,audit,account}/words/*.ts', {
  import: 'default',
})

const load = (language: Lang) => async () => {
  const wanted = Object.entries(files).filter(([path]) => path.endsWith(`/${language}.ts`))
  const parts = await Promise.all(wanted.map(([, read]) => read()))
  return { default: Object.assign({}, ...parts) as Parts }
}

/** The words of all the office's screens, beside those of the whole console. Each subject keeps its own in its `words` folder. */
export const t = await extend<Key>({ fr: load('fr'), en: load('en'), pt: load('pt') })

/** Writes the day of an instant in UTC, such as 05/01/2027. */
export const day = (iso: string) => date(new Date(iso).toISOString().slice(0, 10))

/** A number as the language writes it. */
export const number = (n: number) => new Intl.NumberFormat(lang()).format(n)

/** Bytes as people say them. */
export const size = (bytes: number) => (bytes < 1e9 ? t('size.mega', { n: number(Math.ceil(bytes / 1e6)) }) : t('size.giga', { n: number(Math.round(bytes / 1e8) / 10) }))
