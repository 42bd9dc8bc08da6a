import { answer, api, type Schemas } from '../lib/api'
import { decodePhoto } from './attachment.svelte'

/** The entry's photo for one row of the queue. Each look is audited, so what has come is not asked for again. */
class Preview {
  listed = $state('')
  private face = ''

  load(record: Schemas['Adjudication']) {
    const photo = record.view?.photos?.[0]
    void this.loadListed(photo?.entry_id ?? '', photo?.face_id ?? '')
  }

  close() {
    URL.revokeObjectURL(this.listed)
    this.face = this.listed = ''
  }

  private async loadListed(entry: string, face: string) {
    if (face === this.face) return
    this.close()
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

/** Forgets the photos of all records but these. */
export function keepPreviews(records: Schemas['Adjudication'][]) {
  for (const [id, preview] of Object.entries(previews)) {
    if (records.some((a) => a.id === id)) continue
    preview.close()
    delete previews[id]
  }
}
