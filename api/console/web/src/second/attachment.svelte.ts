import { untrack } from 'svelte'
import { answer, api, type Schemas } from '../api'
import { session } from '../session.svelte'

/** The pauses after which an attachment that may still be on its way is asked for again, in milliseconds. */
const pauses = [1000, 2000, 4000, 8000, 15_000, 30_000]
/** For how long after a referral its attachment is expected, in milliseconds. */
const expectedFor = 5 * 60_000

export type AttachedPhoto = { url: string; ofDocument: boolean }

export const decodePhoto = (base64: string) => new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], { type: 'image/jpeg' })

/** The traveller of a record. It is in memory only as long as that record is shown, or waits in the queue. */
export class AttachmentView {
  found = $state.raw<Schemas['Attachment'] | null>(null)
  photos = $state.raw<AttachedPhoto[]>([])
  problem = $state.raw<unknown>(null)
  /** Counts the readings, so that a late answer to an earlier one is dropped. */
  private reading = 0

  /** Reads the attachment, and again for a minute while that of a new referral has not arrived. */
  async read(record: Schemas['Adjudication']) {
    const reading = ++this.reading
    const params = { path: { adjudication: record.id } }
    const expected = untrack(() => session.nodeNow) - Date.parse(record.opened_at) < expectedFor
    for (const pause of [0, ...(expected ? pauses : [])]) {
      if (pause) await new Promise((ok) => setTimeout(ok, pause))
      if (reading !== this.reading) return
      try {
        const found = await answer(api.GET('/v1/adjudications/{adjudication}/attachment', { params }))
        if (reading !== this.reading) return
        this.show(found)
        if (found.state === 'present' || found.state === 'erased') return
      } catch (e) {
        if (reading === this.reading) this.problem = e
        return
      }
    }
  }

  close() {
    this.reading++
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
