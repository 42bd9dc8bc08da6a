import { judgeFrame } from './guidance'
import { jpeg } from './photo'

/** The longest sides at which the node looks for the face, in pixels. The first does for a portrait, and costs a thin link little. */
const sides = [320, 800]
const quality = 0.6
const patience = 60_000
/** The distance between the eyes as a share of the frame. It leaves room for hair, ears and chin. */
const eyeShare = 0.21

/** Gives the CSS transform that centres a photo's head in a square frame at the common size, or '' unless it has exactly one face. */
export async function fitHead(photo: HTMLImageElement): Promise<string> {
  for (const side of sides) {
    const { bytes, width, height } = await jpeg(photo, side, quality)
    const { box, boxes, quality: measured } = await judgeFrame(bytes, AbortSignal.timeout(patience))
    const long = Math.max(width, height)
    if (box && measured?.inter_eye_px) {
      const x = (width - box.left - box.right) / 2 / long
      const y = (height - box.top - box.bottom + measured.inter_eye_px / 2) / 2 / long
      return `scale(${(eyeShare * long) / measured.inter_eye_px}) translate(${100 * x}%, ${100 * y}%)`
    }
    if (long < side || (boxes?.length ?? 0) > 1) break
  }
  return ''
}
