import { api, patiently, Refused } from '../lib/api'
import { advice, t } from '../lib/words.svelte'
import type { Cutout } from './cutout'

/** What a file chooser offers. Some systems don't know the later ones as images. */
export const photoTypes = 'image/*,application/pdf,.heic,.heif,.hif,.avif,.jp2,.j2k,.tif,.tiff,.jfif,.pdf'
const patience = 90_000

/** The longest side that is sent, in pixels: more adds bytes and no certainty. */
export const longest = 1280
export const quality = 0.85

type Source = Blob | ImageBitmap | HTMLVideoElement | HTMLCanvasElement | HTMLImageElement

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
  /** What a search sends in its place, as cutOutFace gives it. */
  cutout?: Promise<Cutout | null | undefined>
  /** The cue for a covered face that the viewfinder showed when the photo was taken. */
  cue?: string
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
  const bytes = decodeBase64(encoded, 'image/jpeg')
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
export async function jpeg(from: Source, longest: number, quality: number) {
  // A bitmap follows the file's orientation by default. Chrome before version 112 refuses the option that says so.
  const picture = from instanceof Blob || from instanceof HTMLImageElement ? await createImageBitmap(from) : from
  const canvas = drawScaled(picture, longest)
  if (picture !== from && picture instanceof ImageBitmap) picture.close()
  return { bytes: encodeCanvas(canvas, 'jpeg', quality), width: canvas.width, height: canvas.height }
}

/** Makes a canvas whose pixels are quick to read. */
export function createPen(width: number, height: number, smoothing: ImageSmoothingQuality = 'high') {
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const pen = canvas.getContext('2d', { alpha: false, willReadFrequently: true })!
  pen.imageSmoothingQuality = smoothing
  return pen
}

/** Copies a picture so that its longest side has at most so many pixels; throws when it is empty. */
export function drawScaled(picture: ImageBitmap | HTMLCanvasElement | HTMLVideoElement, longest: number) {
  const [w, h] = picture instanceof HTMLVideoElement ? [picture.videoWidth, picture.videoHeight] : [picture.width, picture.height]
  const scale = Math.min(1, longest / Math.max(w, h))
  const [width, height] = [Math.round(w * scale), Math.round(h * scale)]
  if (!width || !height) throw new Error('no picture')
  const pen = createPen(width, height, scale < 1 ? 'high' : 'low')
  pen.drawImage(picture, 0, 0, width, height)
  return pen.canvas
}

/** Encodes a canvas at once. For a JPEG, toBlob waits until the page is idle, which takes seconds on a slow tablet that films. */
export function encodeCanvas(canvas: HTMLCanvasElement, format: 'jpeg' | 'webp', quality: number): Blob {
  const [head, encoded] = canvas.toDataURL(`image/${format}`, quality).split(',')
  if (!encoded) throw new Error('no picture')
  // A browser that cannot write WebP gives a PNG, which is far larger than a JPEG.
  if (format === 'webp' && !head!.includes(format)) return encodeCanvas(canvas, 'jpeg', quality)
  return decodeBase64(encoded, `image/${format}`)
}

function decodeBase64(encoded: string, type: string) {
  const text = atob(encoded)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return new Blob([bytes], { type })
}

/** The photo as JSON wants it. */
export async function base64(photo: Pick<Photo, 'bytes'>): Promise<string> {
  const bytes = new Uint8Array(await photo.bytes.arrayBuffer())
  let text = ''
  for (let i = 0; i < bytes.length; i += 0x8000) text += String.fromCharCode(...bytes.subarray(i, i + 0x8000))
  return btoa(text)
}
