/** The longest side that is sent, in pixels: more adds bytes and no certainty. */
export const longest = 1280
const quality = 0.85

/** A photo as it is sent: upright, small, without the file's metadata. */
export type Photo = { bytes: Blob; url: string; width: number; height: number; /** What making it took, in milliseconds. */ took: number }

/** Shrinks what a camera or a file gives; throws when it is no picture. */
export async function shrink(from: Blob | HTMLVideoElement): Promise<Photo> {
  const begun = performance.now()
  const small = await jpeg(from, longest, quality)
  return { ...small, url: URL.createObjectURL(small.bytes), took: performance.now() - begun }
}

/** A picture as JPEG whose longest side has at most so many pixels; throws when it is none. */
export async function jpeg(from: Blob | HTMLVideoElement, longest: number, quality: number): Promise<Omit<Photo, 'url' | 'took'>> {
  const picture = from instanceof Blob ? await createImageBitmap(from, { imageOrientation: 'from-image' }) : from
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
  const bytes = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/jpeg', quality))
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
