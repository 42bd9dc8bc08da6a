import { api, patiently, Refused } from './api'
import { advice, t } from './words.svelte'

/** What a file chooser offers. Some systems don't know the later ones as images. */
export const photoTypes = 'image/*,application/pdf,.heic,.heif,.hif,.avif,.jp2,.j2k,.tif,.tiff,.jfif,.pdf'
const patience = 90_000

/** The longest side that is sent, in pixels: more adds bytes and no certainty. */
export const longest = 1280
export const quality = 0.85

type Source = Blob | HTMLVideoElement | HTMLCanvasElement | HTMLImageElement

/** A photo as it is sent: upright, small, without the file's metadata. */
export type Photo = {
  bytes: Blob
  url: string
  width: number
  height: number
  /** What making it took, in milliseconds. */
  took: number
  /** A search has shown that a smaller copy does not do for its face. */
  needsDetail?: boolean
  /** The cue for a covered face that the viewfinder showed when the photo was taken. */
  cue?: string
}

/** What a link of 30 kbit/s carries in 8 seconds. */
const compactBytes = 30_000
/** The longest sides and the qualities that are tried for a compact copy. The node looks for faces at 800 pixels. */
const compactSteps = [[800, 0.95], [800, 0.9], [800, 0.85], [800, 0.75], [800, 0.55], [640, 0.6], [520, 0.6]] as const

/** Gives the best copy of a photo that fits a thin link, or else the smallest one. A photo that fits is given as it is. */
export async function compactPhoto(photo: Blob): Promise<Blob> {
  let best = photo
  for (const [side, quality] of compactSteps) {
    if (best.size <= compactBytes) break
    const { bytes } = await encodePicture(photo, side, quality, 'image/webp')
    // A browser that cannot write WebP gives a PNG, which is no gain.
    if (bytes.type !== 'image/webp') break
    best = bytes
  }
  return best
}

/** Shrinks what a camera or a file gives; throws when it is no picture. */
export async function shrink(from: Source): Promise<Photo> {
  const begun = performance.now()
  const small = await jpeg(from, longest, quality).catch((e: unknown) => {
    if (from instanceof Blob) return convertAtNode(from)
    throw e
  })
  return { ...small, url: URL.createObjectURL(small.bytes), took: performance.now() - begun }
}

/** Labels a file as mere bytes: the node tells a format by content, and browsers name some types wrongly. */
export const unlabelled = (file: Blob) => new Blob([file], { type: 'application/octet-stream' })

/** Uploads a file that this browser can't decode, such as HEIC, TIFF or PDF, and gives the JPEG that the node makes of it. */
export async function convertAtNode(file: Blob): Promise<Omit<Photo, 'url' | 'took'>> {
  const form = new FormData()
  form.append('photo', unlabelled(file))
  const { image } = await patiently(() => api.POST('/v1/photos/convert', {
    body: form as never, bodySerializer: (f) => f as unknown as FormData, signal: AbortSignal.timeout(patience),
  }))
  return decodeJpeg(image)
}

/** Reads a JPEG that the node sent in base64. */
export async function decodeJpeg(encoded: string): Promise<Omit<Photo, 'url' | 'took'>> {
  const bytes = new Blob([Uint8Array.from(atob(encoded), (c) => c.charCodeAt(0))], { type: 'image/jpeg' })
  const picture = await createImageBitmap(bytes)
  const { width, height } = picture
  picture.close()
  return { bytes, width, height }
}

/** Says why a file gave no photo, with the node's advice if it refused the file. */
export function explainUnreadable(e: unknown): string {
  const given = e instanceof Refused && e.problem.advice
  return given ? `${t('photo.refused')} ${advice(given)}` : t('photo.unreadable')
}

/** A picture as JPEG whose longest side has at most so many pixels; throws when it is none. */
export const jpeg = (from: Source, longest: number, quality: number) => encodePicture(from, longest, quality, 'image/jpeg')

async function encodePicture(from: Source, longest: number, quality: number, type: string) {
  // A bitmap follows the file's orientation by default. Chrome before version 112 refuses the option that says so.
  const picture = from instanceof Blob || from instanceof HTMLImageElement ? await createImageBitmap(from) : from
  const [w, h] = picture instanceof HTMLVideoElement ? [picture.videoWidth, picture.videoHeight] : [picture.width, picture.height]
  const scale = Math.min(1, longest / Math.max(w, h))
  const canvas = document.createElement('canvas')
  canvas.width = Math.round(w * scale)
  canvas.height = Math.round(h * scale)
  const pen = canvas.getContext('2d')
  if (!pen || !w || !h) throw new Error('no picture')
  pen.imageSmoothingQuality = 'high'
  pen.drawImage(picture, 0, 0, canvas.width, canvas.height)
  if (picture instanceof ImageBitmap) picture.close()
  const bytes = await new Promise<Blob | null>((done) => canvas.toBlob(done, type, quality))
  if (!bytes) throw new Error('no picture')
  return { bytes, width: canvas.width, height: canvas.height }
}

/** The photo as JSON wants it. */
export async function base64(photo: Pick<Photo, 'bytes'>): Promise<string> {
  const bytes = new Uint8Array(await photo.bytes.arrayBuffer())
  let text = ''
  for (let i = 0; i < bytes.length; i += 0x8000) text += String.fromCharCode(...bytes.subarray(i, i + 0x8000))
  return btoa(text)
}
