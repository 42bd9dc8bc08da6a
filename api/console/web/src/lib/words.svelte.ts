import fr, { type Key } from '../words/fr'
import type { Schemas } from './api'
import { formatMessage } from './message'

export type { Key } from '../words/fr'
export type Lang = 'fr' | 'en' | 'pt'

export const languages: Record<Lang, string> = { fr: 'Français', en: 'English', pt: 'Português' }

/** Words of one part of the console in each language. */
export type Catalogue<K extends string> = Record<Lang, () => Promise<{ default: Record<K, string> }>>

const catalogues: Catalogue<string>[] = [{ fr: async () => ({ default: fr }), en: () => import('../words/en'), pt: () => import('../words/pt') }]

let now = $state.raw<{ lang: Lang; words: Record<string, string> }>({ lang: 'fr', words: fr })

/** The language in use. */
export const lang = () => now.lang

const load = async (from: Catalogue<string>[], to: Lang) => Object.assign({}, ...(await Promise.all(from.map((c) => c[to]()))).map((m) => m.default)) as Record<string, string>

/** Changes the language and remembers it on this device. */
export async function speak(to: Lang) {
  now = { lang: to, words: await load(catalogues, to) }
  document.documentElement.lang = to
  localStorage.setItem('lang', to)
}

/** Adds the words of a part that is loaded when it is opened; gives `t` for its keys too. */
export async function extend<K extends string>(part: Catalogue<K>) {
  const { lang } = now
  const words = await load([part], lang)
  catalogues.push(part)
  if (now.lang === lang) now = { lang, words: { ...now.words, ...words } }
  else await speak(now.lang)
  return t as (key: Key | K, values?: Record<string, string | number>) => string
}

/** The language chosen before, else the browser's, else French. */
export function preferred(): Lang {
  const known = [localStorage.getItem('lang'), ...navigator.languages].map((l) => l?.slice(0, 2))
  return (known.find((l) => l && l in languages) as Lang | undefined) ?? 'fr'
}

/** French puts a narrow space that doesn't break before tall punctuation. */
const spaced = (s: string) => (now.lang === 'fr' ? s.replace(/ (?=[:;?!»])/g, '\u202f').replace(/« /g, '«\u202f') : s)

/** What goes between a thing and what is said of it. */
export const colon = () => spaced(now.lang === 'fr' ? ' : ' : ': ')

/** Words of the catalogue in the language in use. */
export function t(key: Key, values?: Record<string, string | number>): string {
  const text = now.words[key] ?? key
  return spaced(values ? formatMessage(text, values, now.lang) : text)
}

/** Words for a code of the node, or what the node says itself. */
export function word(group: string, code: string, otherwise = code): string {
  const key = `${group}.${code}`
  return key in now.words ? t(key as Key) : spaced(otherwise)
}

/** An instruction that the node words in three languages. */
export const advice = (a: Schemas['Advice']) => spaced(a[now.lang])

/** How long ago, in words. */
export function age(ms: number): string {
  const minutes = Math.floor(ms / 60_000)
  if (minutes < 1) return t('age.now')
  if (minutes < 120) return t('age.minutes', { n: minutes })
  if (minutes < 48 * 60) return t('age.hours', { n: Math.floor(minutes / 60) })
  const days = Math.floor(minutes / 1440)
  return days > 36_000 ? t('age.never') : t('age.days', { n: days })
}

// All three languages write dates as in the region's passports: 17/05/1984, and times from 00:00 to 23:59. The browser's own
// formats are not used, because its English puts the month first.

/** Writes a partial date (YYYY, YYYY-MM or YYYY-MM-DD) with the day first. */
export const date = (d: string) => d.split('-').reverse().join('/')

/** Writes an entry's births, each with its place. */
export const wordBirths = (births: Schemas['Birth'][] = []) =>
  births.map((b) => [date(b.date) + (b.to ? `–${date(b.to)}` : ''), b.place].filter(Boolean).join(', '))

/** Writes the day and time of something that happened, on the device's clock. Papers are in UTC, so any other zone is named. */
export function moment(at: string | number): string {
  const time = new Date(at)
  const behind = time.getTimezoneOffset()
  const local = new Date(time.getTime() - behind * 60_000).toISOString()
  const offset = new Date(Math.abs(behind) * 60_000).toISOString().slice(11, 16).replace(/^0|:00$/g, '')
  return `${date(local.slice(0, 10))} ${local.slice(11, 16)}${behind ? `\u00a0UTC${behind > 0 ? '−' : '+'}${offset}` : ''}`
}

/** Is like moment, without the day. */
export const timeOfDay = (at: string | number) => moment(at).slice('31/12/2026 '.length)

/** The countries of the region and its usual destinations: the code on documents, and the one that browsers know. */
export const regions: Record<string, string> = {
  SEN: 'SN', GMB: 'GM', MLI: 'ML', MRT: 'MR', GIN: 'GN', GNB: 'GW', CPV: 'CV', CIV: 'CI', BFA: 'BF', NER: 'NE',
  NGA: 'NG', GHA: 'GH', TGO: 'TG', BEN: 'BJ', SLE: 'SL', LBR: 'LR', MAR: 'MA', DZA: 'DZ', ESP: 'ES', PRT: 'PT', FRA: 'FR',
}

/** A country of the region by name, others by their code. */
export function country(code: string): string {
  const region = regions[code]
  return (region && new Intl.DisplayNames([now.lang], { type: 'region' }).of(region)) || code
}

/** Several things in one sentence. */
export const listed = (all: string[]) => new Intl.ListFormat(now.lang).format(all)
