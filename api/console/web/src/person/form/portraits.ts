import { base64, type Photo, shrink } from '../../camera/photo'
import { answer, api, type Schemas } from '../../lib/api'
import type { Portrait } from './draft.svelte'

/** A photo as a form: a quarter less than as JSON. */
export function photoForm(photo: Photo, face: Schemas['Box'] | null): FormData {
  const form = new FormData()
  if (face) form.append('face', new Blob([JSON.stringify(face)], { type: 'application/json' }))
  form.append('photo', photo.bytes)
  return form
}

/** Asks the node whether a photo would do as a reference. */
export async function judged(photo: Photo, face: Schemas['Box'] | null = null): Promise<Portrait> {
  try {
    const verdict = await answer(api.POST('/v1/faces/quality', {
      params: { query: { use: 'reference' } }, body: photoForm(photo, face) as never, bodySerializer: (f) => f as unknown as FormData,
    }))
    return { photo, face, verdict, problem: null }
  } catch (problem) {
    return { photo, face, verdict: null, problem }
  }
}

const unencodable = ['no_face', 'face_too_small', 'face_too_blurred', 'face_overexposed', 'face_turned_away']

/** Reports whether the node would keep a portrait only for people to look at. */
export const isPictureOnly = (p: Portrait) => unencodable.includes(p.verdict?.code ?? '')

/** Reports whether the node would keep a portrait at all. */
export const canKeep = (p: Portrait) => p.verdict?.accepted || isPictureOnly(p)

/** A chosen file as a portrait; throws when neither this browser nor the node reads it. */
export async function taken(file: File): Promise<Portrait> {
  return judged(await shrink(file))
}

/** The portraits as an entry takes them when it is created. */
export const enrolled = (all: readonly Portrait[]) =>
  Promise.all(all.map(async ({ photo, face }) => ({ photo: { image: await base64(photo), ...(face && { face }) } })))
