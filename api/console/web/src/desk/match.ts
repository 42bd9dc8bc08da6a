import { cutOutFace } from '../camera/cutout'
import { base64, type Photo } from '../camera/photo'
import { isFaceMissed } from '../lead/outcome'
import { answer, api, Refused, type Schemas } from '../lib/api'

/** A photo of a search, with the face that was chosen among several. */
export type ProbePhoto = { photo: Photo; face: Schemas['Box'] | null; source: 'live' | 'document' }

/** A face is small if its eyes are closer than this share of the photo: at 800 pixels the node would enlarge it (chipEyes). */
const smallEyeShare = 53 / 800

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

const refusesFirstPhoto = (e: unknown) =>
  e instanceof Refused && (e.problem.errors?.some((field) => field.pointer?.startsWith('/photos/0')) ?? e.problem.status === 422)

/**
 * Searches with the cut-out of the traveller's photo, which comes first in photos. The photo itself is sent if it has no cut-out,
 * or if the node cannot use the face in that. onsend gets the bytes of photos in each request.
 */
export async function sendMatch(body: Schemas['MatchRequest'], photos: ProbePhoto[], signal: AbortSignal, onsend: (bytes: number) => void) {
  function send(all: ProbePhoto[]) {
    if (!signal.aborted) onsend(all.reduce((sum, { photo }) => sum + photo.bytes.size, 0))
    return post(body, all, signal)
  }
  const [first, ...others] = photos
  if (first?.source !== 'live' || first.face) return send(photos)
  const { photo } = first
  if ((await photo.cutout) === undefined) photo.cutout = cutOutFace(photo.bytes, signal)
  const cutout = await photo.cutout
  if (cutout) {
    try {
      const lead = await send([{ ...first, photo: { ...photo, bytes: cutout.bytes } }, ...others])
      photo.needsDetail = (lead.faces[0]?.quality.inter_eye_px ?? 0) < smallEyeShare * cutout.span
      if (!lead.cues.some(isFaceMissed)) return lead
    } catch (e) {
      if (!refusesFirstPhoto(e)) throw e
    }
    photo.cutout = Promise.resolve(null)
  }
  photo.needsDetail = true
  return send(photos)
}
