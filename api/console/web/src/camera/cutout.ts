// A search needs the face in detail, and the rest of a photo only to tell who else is in it. So the node first judges a thumbnail,
// which is no search, and then searches a cut-out of the face.
import { withTimeout } from '../lib/api'
import { judgeFrame } from './guidance'
import { createPen, drawScaled, encodeCanvas } from './photo'

/**
 * The thumbnails that are tried for each of the node's detectors, at the sizes at which it looks (matcher/face). wellSeen is the
 * side of a face from which a second person's is found too. Both are in pixels.
 */
const yunetLooks = { longestSides: [256, 640], wellSeen: 32 }
const hogLooks = { longestSides: [800], wellSeen: 120 }
/** The looks for the detector that the node named last. */
let nodeLooks = yunetLooks
const thumbnailQuality = 0.5
/** The side of the face's box in a cut-out, in pixels. The encoders read it at about 125. */
const faceSide = 150
/** How far a cut-out reaches from the middle of the face, in sides of its box: for the encoders, and for the cues about light. */
const [sharpReach, softReach] = [0.75, 1.5]
/** The side at which the surroundings are kept, in pixels. */
const softSide = 20
/** The fine quality is for a face that has no detail to spare: a small one, or a dark or flat one, which takes few bytes. */
const [usualQuality, fineQuality] = [0.82, 0.92]
const fewBytes = 5000
const patience = 30_000

/** The middle of a face and the side of its box, in pixels. */
type Place = { x: number; y: number; side: number }

/** A face with its surroundings. span is the longest side of the whole picture, in pixels of the cut-out. */
export type Cutout = { bytes: Blob; span: number }

/** Asks the node where the face is. Gives null if the picture has several, or none that a thumbnail shows well. */
async function locateFace(picture: ImageBitmap, signal: AbortSignal): Promise<Place | null> {
  const looks = nodeLooks
  for (const longest of looks.longestSides) {
    const thumbnail = drawScaled(picture, longest)
    const bytes = encodeCanvas(thumbnail, 'webp', thumbnailQuality)
    const { box, boxes = [], detector } = await judgeFrame(bytes, withTimeout(signal, patience))
    nodeLooks = detector === 'yunet' ? yunetLooks : hogLooks
    if (looks === yunetLooks && nodeLooks === hogLooks) return locateFace(picture, signal)
    if (boxes.length > 1) break
    if (!box) continue
    const side = Math.max(box.right - box.left, box.bottom - box.top)
    const scale = picture.width / thumbnail.width
    if (side < looks.wellSeen) continue
    return { x: (scale * (box.left + box.right)) / 2, y: (scale * (box.top + box.bottom)) / 2, side: scale * side }
  }
  return null
}

/** Draws a face at a scale, amid surroundings that are blurred so that they cost few bytes. */
function drawFace(picture: ImageBitmap, { x, y, side }: Place, scale: number) {
  function findSquare(reach: number) {
    const left = Math.round(Math.max(0, x - reach * side))
    const top = Math.round(Math.max(0, y - reach * side))
    return [left, top, Math.min(picture.width, x + reach * side) - left, Math.min(picture.height, y + reach * side) - top] as const
  }
  const [around, face] = [findSquare(softReach), findSquare(sharpReach)]
  const soft = createPen(softSide, softSide)
  soft.drawImage(picture, ...around, 0, 0, softSide, softSide)
  const [left, top, width, height] = around
  const pen = createPen(Math.floor(width * scale), Math.floor(height * scale), 'low')
  pen.scale(scale, scale)
  pen.translate(-left, -top)
  pen.drawImage(soft.canvas, ...around)
  // Down to half the size, plain interpolation misses no pixel and is sharper.
  if (scale < 0.5) pen.imageSmoothingQuality = 'high'
  pen.drawImage(picture, ...face, ...face)
  return pen.canvas
}

/** Encodes a canvas as WebP on another thread, while the page goes on with the photo itself. */
async function encodeInBackground(canvas: HTMLCanvasElement, quality: number) {
  const bytes = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/webp', quality))
  return bytes?.type === 'image/webp' ? bytes : encodeCanvas(canvas, 'jpeg', quality)
}

/** Cuts the face out of a picture. Gives null if the whole picture has to be searched, and undefined if the node did not say. */
export async function cutOutFace(from: ImageBitmap | Blob, signal = new AbortController().signal): Promise<Cutout | null | undefined> {
  try {
    const picture = from instanceof Blob ? await createImageBitmap(from) : from
    const place = await locateFace(picture, signal)
    if (!place) return null
    const scale = Math.min(1, faceSide / place.side)
    const canvas = drawFace(picture, place, scale)
    let bytes = await encodeInBackground(canvas, usualQuality)
    if (scale === 1 || bytes.size < fewBytes) bytes = await encodeInBackground(canvas, fineQuality)
    return { bytes, span: scale * Math.max(picture.width, picture.height) }
  } catch {
    return undefined
  }
}
