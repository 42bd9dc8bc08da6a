import { answer, api, type Schemas, session } from '../office/kit'

/** The most entries that the node takes in one request. */
const pageSize = 50

/** The small photos of the entries in a list. They come after the list, which never waits for them. */
export class Thumbnails {
  /** The address of each photo that has come, by entry. */
  urls = $state.raw<Record<string, string>>({})
  private asked: Record<string, true> = {}

  /** Fetches the photos that were not asked for yet. A row whose photo does not come keeps its empty frame. */
  async load(list: Schemas['EntrySummary'][]) {
    if (!session.may('photos.read')) return
    const wanted = list.filter((e) => e.faces && !this.asked[e.id]).map((e) => e.id)
    for (const id of wanted) this.asked[id] = true
    for (let from = 0; from < wanted.length; from += pageSize) {
      const body = { entries: wanted.slice(from, from + pageSize) }
      const { items } = await answer(api.POST('/v1/entries/thumbnails', { body })).catch(() => ({ items: [] }))
      const urls = items.map(({ entry_id, image }) => {
        const bytes = Uint8Array.from(atob(image), (c) => c.charCodeAt(0))
        return [entry_id, URL.createObjectURL(new Blob([bytes], { type: 'image/jpeg' }))]
      })
      this.urls = { ...this.urls, ...Object.fromEntries(urls) }
    }
  }

  /** Frees the photos. */
  release() {
    for (const url of Object.values(this.urls)) URL.revokeObjectURL(url)
  }
}
