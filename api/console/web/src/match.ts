import { answer, api, Refused, type Schemas } from './api'
import { isFaceMissed } from './outcome'
import { base64, compactPhoto, type Photo } from './photo'

/** A photo of a search, with the face that was chosen among several. */
export type ProbePhoto = { photo: Photo; face: Schemas['Box'] | null; source: 'live' | 'document' }

/** With fewer pixels between the eyes the node has to enlarge a face (chipEyes in matcher/face). */
const minEyeDistance = 53

async function post(body: Schemas['MatchRequest'], photos: ProbePhoto[], signal: AbortSignal): Promise<Schemas['Lead']> {
  if (photos.length && !photos.some(({ face }) => face)) {
    // As a form the photo needs no base64: a quarter less on a poor link.
    const form = new FormData()
    form.append('probe', new Blob([JSON.stringify(body)], { type: 'application/json' }))
    for (const { photo, source } of photos) form.append(`${source}_photo`, photo.bytes)
    return answer(api.POST('/v1/match', { body: form as never, bodySerializer: (f) => f as unknown as FormData, signal }))
  }
  const encoded = photos.map(async ({ photo, face, source }) => ({ image: await base64(photo), source, ...(face && { face }) }))
  if (photos.length) body = { ...body, photos: await Promise.all(encoded) }
  return answer(api.POST('/v1/match', { body, signal }))
}

/** Reports whether the first photo may have had too few pixels for its face. */
function lacksDetail({ cues, faces: [face] }: Schemas['Lead']) {
  return cues.some(isFaceMissed) || (face && face.quality.inter_eye_px < minEyeDistance)
}

const refusesFirstPhoto = (e: unknown) =>
  e instanceof Refused && (e.problem.errors?.some((field) => field.pointer?.startsWith('/photos/0')) ?? e.problem.status === 422)

/**
 * Searches with a compact copy of the traveller's photo, which comes first in photos. Unless the node finds one face with enough
 * pixels in that copy, the search is repeated with the photo itself. onsend gets the bytes of photos in each request.
 */
export async function sendMatch(body: Schemas['MatchRequest'], photos: ProbePhoto[], signal: AbortSignal, onsend: (bytes: number) => void) {
  function send(all: ProbePhoto[]) {
    if (!signal.aborted) onsend(all.reduce((sum, { photo }) => sum + photo.bytes.size, 0))
    return post(body, all, signal)
  }
  const [first, ...others] = photos
  if (first?.source !== 'live' || first.face || first.photo.needsDetail) return send(photos)
  const bytes = await compactPhoto(first.photo.bytes).catch(() => first.photo.bytes)
  if (bytes === first.photo.bytes) return send(photos)
  try {
    const lead = await send([{ ...first, photo: { ...first.photo, bytes } }, ...others])
    if (!lacksDetail(lead)) return lead
  } catch (e) {
    if (!refusesFirstPhoto(e)) throw e
  }
  first.photo.needsDetail = true
  return send(photos)
}
