import type { Schemas } from '../lib/api'
import { completeYear, dropZeros, readDate } from '../lib/dates'
import type { DocumentReading } from '../page/read'
import { findZone } from '../reader/lines'

/** The lines of a machine-readable zone as they are typed or as a reader types them. */
export const zoneLines = (text: string) => text.toUpperCase().split('\n').map((l) => l.replace(/\s/g, '')).filter(Boolean)

/** Removes a document's lines from the first of some fields that has any, and gives them. Gives '' if none has. */
export function cutZone<Field extends string>(texts: Record<NoInfer<Field>, string>, fields: Field[]): string {
  for (const field of fields) {
    const text = texts[field]
    const start = findZone(text)
    if (start < 0) continue
    texts[field] = text.slice(0, start).trim()
    return text.slice(start)
  }
  return ''
}

/** What is typed or read of one traveller. */
export class Form {
  zone = $state('')
  /** The last reading of a picture or a chip, and one that the node is still working on. */
  reading = $state.raw<DocumentReading | null>(null)
  readingComing = $state.raw<Promise<DocumentReading> | null>(null)
  /** The document shows lines whose check digits are wrong. */
  anyway = $state(false)
  name = $state('')
  day = $state('')
  month = $state('')
  year = $state('')
  number = $state('')
  /** The country that issued the typed number, and the nationality, as the codes of ICAO Doc 9303. */
  issuer = $state('')
  nationality = $state('')
  sex = $state<Schemas['Sex'] | ''>('')
  father = $state('')
  mother = $state('')
  /** The place of birth. */
  place = $state('')
  /** What the officer read from a document, and did not merely hear. */
  fromDocument = $state.raw<Schemas['StatedField'][]>([])

  /** The reading that the lines came from; null once they have been changed by hand. */
  get currentReading() {
    return this.reading && (!this.reading.zone || this.reading.zone === this.zone) ? this.reading : null
  }

  /** All that was typed beside the document's lines, as one text. */
  get typed() {
    return [this.name, this.birth, this.number, this.issuer, this.nationality, this.sex, this.father, this.mother, this.place]
      .join('\n').trim()
  }

  get birth() {
    const known = [this.month, this.day].map(dropZeros).filter(Boolean)
    return [completeYear(this.year), ...known.map((part) => part.padStart(2, '0'))].filter(Boolean).join('-')
  }

  /** A date that the calendar has, or none at all. */
  get goodBirth() {
    const [y, m, d] = [completeYear(this.year).trim(), dropZeros(this.month), dropZeros(this.day)]
    if (!y && !m && !d) return true
    if (!/^(18|19|20)\d\d$/.test(y) || (d && !m)) return false
    return Boolean(readDate(`${d || 1}/${m || 1}/${y}`, false))
  }
}
