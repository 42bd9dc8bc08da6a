import { base64, convertAtNode, jpeg, longest } from '../camera/photo'
import type { Schemas } from '../lib/api'
import type { PhotoFiles } from './photos'

type Face = Schemas['FaceInput']

/** An embedded picture with at most this many characters of base64 is sent as it is. */
const smallPicture = 500_000
/** A file that the browser can't decode is sent within its line up to this size, in bytes. */
const smallFile = 500_000
const jpegQuality = 0.85

/** Returns a loader for each photo of a line: first those embedded in the list, then the files that it names. */
export function listFaces(line: Schemas['ListLine'], files: PhotoFiles): (() => Promise<Face>)[] {
  const embedded = (line.entry?.faces ?? []).map((face) => async () => {
    if (!face.photo || face.photo.image.length <= smallPicture) return face
    return makeFace(new Blob([Uint8Array.from(atob(face.photo.image), (letter) => letter.charCodeAt(0))]))
  })
  return [...embedded, ...(line.photo_files ?? []).map((path) => async () => makeFace(await files.get(path)!()))]
}

/** Shrinks a photo. One that the browser can't decode, such as HEIC, goes to the node as it is, ahead of its line if it is large. */
async function makeFace(photo: Blob): Promise<Face> {
  const small = await jpeg(photo, longest, jpegQuality)
    .catch((e: unknown) => (photo.size > smallFile ? convertAtNode(photo) : Promise.reject(e as Error)))
    .then(({ bytes }) => bytes, () => photo)
  return { photo: { image: await base64({ bytes: small }) } }
}
