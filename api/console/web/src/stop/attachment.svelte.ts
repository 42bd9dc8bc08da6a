import { untrack } from 'svelte'
import type { Standing } from '../referral/standing'
import { answer, api, type Schemas, session } from '../shell/kit'

/** The pauses after which an attachment that may still be on its way is asked for again, in milliseconds. */
const pauses = [1000, 2000, 4000, 8000, 15_000, 30_000]
/** For how long after a search its attachment is expected, in milliseconds. */
const expectedFor = 15 * 60_000

export type AttachedPhoto = { url: string; ofDocument: boolean }

export const decodePhoto = (base64: string) => new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], { type: 'image/jpeg' })

/** Reads a record's attachment, and again for a minute while that of a new referral has not arrived. */
export async function readAttachment(record: Standing, signal: AbortSignal, take: (found: Schemas['Attachment']) => void) {
  const params = { path: { adjudication: record.id } }
  const isExpected = record.stop && untrack(() => session.nodeNow) - Date.parse(record.stop.since) < expectedFor
  for (const pause of [0, ...(isExpected ? pauses : [])]) {
    if (pause) await new Promise((ok) => setTimeout(ok, pause))
    if (signal.aborted) return
    const found = await answer(api.GET('/v1/adjudications/{adjudication}/attachment', { params }))
    if (signal.aborted) return
    take(found)
    if (found.state === 'present' || found.state === 'erased') return
  }
}

/** The traveller of a record. It is in memory only as long as that record is shown. */
export class AttachmentView {
  found = $state.raw<Schemas['Attachment'] | null>(null)
  photos = $state.raw<AttachedPhoto[]>([])
  problem = $state.raw<unknown>(null)
  private reading: AbortController | undefined

  async read(record: Standing) {
    this.reading?.abort()
    const { signal } = (this.reading = new AbortController())
    try {
      await readAttachment(record, signal, (found) => this.show(found))
    } catch (e) {
      if (!signal.aborted) this.problem = e
    }
  }

  close() {
    this.reading?.abort()
    this.show(null)
  }

  private show(found: Schemas['Attachment'] | null) {
    for (const photo of this.photos) URL.revokeObjectURL(photo.url)
    this.problem = null
    this.found = found
    this.photos = (found?.traveller?.photos ?? []).map(({ image, of_document }) => ({
      url: URL.createObjectURL(decodePhoto(image)),
      ofDocument: !!of_document,
    }))
  }
}
