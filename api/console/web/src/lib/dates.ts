import { date } from './words.svelte'

const dayFirst = /^(?<day>\d\d?)[/.-](?<month>\d\d?)[/.-](?<year>\d{4})$/
const digitsOnly = /^(?<day>\d\d)(?<month>\d\d)(?<year>\d{4})$/
const yearFirst = /^(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)$/
const clock = /^([01]?\d|2[0-3])[:h]([0-5]\d)$/

/** Reads 31/12/2026, 31122026 or 2026-12-31 as YYYY-MM-DD, and with withTime a time after it as THH:MM. Gives '' for anything else. */
export function readDate(text: string, withTime: boolean): string {
  const [first = '', ...rest] = text.trim().split(/[\sT]+/)
  const { year, month, day } = (dayFirst.exec(first) ?? digitsOnly.exec(first) ?? yearFirst.exec(first))?.groups ?? {}
  if (!year || !month || !day) return ''
  const iso = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`
  // Date moves 30 February into March, and toJSON gives null for what it can't read at all.
  if (!new Date(iso).toJSON()?.startsWith(iso)) return ''
  if (!withTime) return rest.length ? '' : iso
  const [, hour, minute] = clock.exec(rest.join('')) ?? []
  return hour ? `${iso}T${hour.padStart(2, '0')}:${minute}` : ''
}

/** Writes what readDate gives with the day first. */
export function writeDate(value: string): string {
  const [day = '', ...time] = value.split('T')
  return [date(day), ...time].join(' ')
}

/** Gives a year of birth of two digits the latest century that does not put it in the future. Other text stays as it is. */
export function completeYear(year: string): string {
  if (!/^\d\d$/.test(year)) return year
  return (2000 + Number(year) > new Date().getFullYear() ? '19' : '20') + year
}

/** Papers print 00 for an unknown day or month, which this turns into ''. */
export const dropZeros = (part: string): string => part.trim().replace(/^0+$/, '')

/** Whether the day and month of a birth without its year can only be that year, typed into the first box. 2003 may be 20 March. */
export const isSpreadYear = (day: string, month: string): boolean => /^(19|20)(00|1[3-9]|[2-9]\d)$/.test(day + month)

/** Splits text that was typed into the day (0), month (1) or year (2) into that part and the next ones, and counts those that are whole. */
export function splitTypedDate(text: string, first: number) {
  const parts: string[] = []
  let complete = 0
  let rest = text
  for (const width of [2, 2, 4].slice(first)) {
    const [taken = '', digits = '', separator] = new RegExp(`^\\D*(\\d{0,${width}})([ ./,-]?)`).exec(rest) ?? []
    parts.push(digits)
    rest = rest.slice(taken.length)
    if (digits.length < width && !separator) break
    complete++
    if (!rest) break
  }
  return { parts, complete }
}
