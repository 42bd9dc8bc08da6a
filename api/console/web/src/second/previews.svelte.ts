import { answer, api, type Schemas } from '../api'
import { readFacts } from '../facts'
import { AttachmentView, decodePhoto } from './attachment.svelte'

/** The traveller and the entry's photo for one row of the queue. Each look is audited, so what has come is not asked for again. */
class Preview {
  readonly attachment = new AttachmentView()
  listed = $state('')
  private face = ''
  private asked = false

  load(record: Schemas['Adjudication']) {
    if (!record.discreet && (!this.asked || this.attachment.problem)) void this.attachment.read(record)
    this.asked = true
    void this.loadListed(record.entry_id, readFacts(record)?.faces?.[0] ?? '')
  }

  close() {
    this.attachment.close()
    this.dropListed()
  }

  private dropListed() {
    URL.revokeObjectURL(this.listed)
    this.face = this.listed = ''
  }

  private async loadListed(entry: string, face: string) {
    if (face === this.face) return
    this.dropListed()
    if (!face) return
    this.face = face
    const photo = await fetchPhoto(entry, face).catch(() => null)
    if (face !== this.face) return
    if (photo) this.listed = URL.createObjectURL(photo)
    else this.face = ''
  }
}

/** Fetches an entry's thumbnail, or the whole photo where there is none, as for a partner's entry. */
async function fetchPhoto(entry: string, face: string): Promise<Blob> {
  const [small] = (await answer(api.POST('/v1/entries/thumbnails', { body: { entries: [entry] } }))).items
  if (small) return decodePhoto(small.image)
  const params = { path: { entry, face }, query: { consistency: 'local' as const } }
  return answer(api.GET('/v1/entries/{entry}/faces/{face}/photo', { params, parseAs: 'blob' }))
}

const previews: Record<string, Preview> = {}

export const findPreview = (id: string) => (previews[id] ??= new Preview())

/** Forgets the travellers of all records but these. */
export function keepPreviews(records: Schemas['Adjudication'][]) {
  for (const [id, preview] of Object.entries(previews)) {
    if (records.some((a) => a.id === id)) continue
    preview.close()
    delete previews[id]
  }
}
