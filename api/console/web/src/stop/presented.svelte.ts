import type { Standing } from '../referral/standing'
import { type Schemas, session } from '../shell/kit'
import { decodePhoto, readAttachment } from './attachment.svelte'

/** For how long a page remembers a traveller whom it no longer shows as at the post, in milliseconds. */
const keepFor = 60 * 60_000

/** The name and photo of a stop's traveller. They are in memory only, where they still name him after the node has erased them. */
export class Presented {
  name = $state('')
  photo = $state('')
  private reading: AbortController | undefined
  private holders = 0
  private timer: ReturnType<typeof setTimeout> | undefined

  /** Fetches the traveller. Each look is audited, so what has come is not asked for again. */
  async load(record: Standing) {
    if (this.name || this.photo || this.reading || !session.may('verdicts.give')) return
    const { signal } = (this.reading = new AbortController())
    await readAttachment(record, signal, (found) => this.remember(found.traveller)).catch(() => {}) // The ticket still names him.
    this.reading = undefined
  }

  remember(traveller: Schemas['Traveller'] | undefined) {
    if (!traveller) return
    this.forget()
    const photo = traveller.photos?.find((photo) => !photo.of_document) ?? traveller.photos?.[0]
    this.name = traveller.names?.[0] ?? ''
    this.photo = photo ? URL.createObjectURL(decodePhoto(photo.image)) : ''
    this.scheduleForgetting()
  }

  /** Keeps the traveller until the returned function is called. */
  hold() {
    this.holders++
    return () => {
      this.holders--
      this.scheduleForgetting()
    }
  }

  forget() {
    this.reading?.abort()
    URL.revokeObjectURL(this.photo)
    this.name = this.photo = ''
  }

  private scheduleForgetting() {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.holders || this.forget(), keepFor)
  }
}

let known: Record<string, Presented> = {}

export const findPresented = (stop: string) => (known[stop] ??= new Presented())

/** Returns an attachment that tells whether its element is in view. A traveller is fetched only then. */
export const watchView = (tell: (isInView: boolean) => void) => (element: HTMLElement) => {
  const observer = new IntersectionObserver((seen) => tell(seen.at(-1)!.isIntersecting))
  observer.observe(element)
  return () => observer.disconnect()
}

session.onwipe.add(() => {
  for (const presented of Object.values(known)) presented.forget()
  known = {}
})
