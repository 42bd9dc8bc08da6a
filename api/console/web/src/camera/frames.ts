import { cutOutFace } from './cutout'
import { createPen, type Photo, shrink } from './photo'

/** How many frames are compared, and the pause between them in milliseconds. */
const frameCount = 4
const frameGap = 70
/** How long a running camera may take for its next frame, in milliseconds. */
const frameTimeout = 2000
/** The side of the copy on which sharpness is measured, in pixels. Shrinking evens out the sensor's noise. */
const side = 160
/** How many times as sharp as the first frame a later one must be to replace it. */
const clearlySharper = 1.15
/** A picture is steady if its sharpness changes by less than this share from the first frame to a later one. */
const steadyShare = 0.03

export const wait = (milliseconds: number) => new Promise((done) => setTimeout(done, milliseconds))

/** Copies the next frame. Gives nothing if the picture is frozen. */
async function copyNextFrame(film: HTMLVideoElement) {
  const isFresh = await Promise.race([new Promise((done) => film.requestVideoFrameCallback(done)), wait(frameTimeout)])
  return isFresh && film.videoWidth ? createImageBitmap(film) : undefined
}

/** Measures the detail in the middle of a frame, where the viewfinder's oval is, as the energy of the green channel's Laplacian. */
function measureSharpness(frame: ImageBitmap): number {
  const pen = createPen(side, side, 'low')
  const middle = 0.7 * Math.min(frame.width, frame.height)
  pen.drawImage(frame, (frame.width - middle) / 2, (frame.height - middle) / 2, middle, middle, 0, 0, side, side)
  const { data } = pen.getImageData(0, 0, side, side)
  const green = (x: number, y: number) => data[4 * (y * side + x) + 1]!
  let energy = 0
  for (let y = 1; y < side - 1; y++) {
    for (let x = 1; x < side - 1; x++) {
      energy += (4 * green(x, y) - green(x - 1, y) - green(x + 1, y) - green(x, y - 1) - green(x, y + 1)) ** 2
    }
  }
  return energy
}

/**
 * Takes the sharpest of a few frames. None is older than this call, so none shows an earlier traveller. Rejects if none comes.
 * The first frame is favoured, because the node locates its face while the others are taken.
 */
export async function takeBestFrame(film: HTMLVideoElement): Promise<Photo> {
  const begun = performance.now()
  const first = await copyNextFrame(film)
  if (!first) throw new Error('no fresh frame')
  let gap = wait(frameGap)
  const call = new AbortController()
  let cutout = cutOutFace(first, call.signal)
  const firstSharpness = measureSharpness(first)
  let best = { frame: first, sharpness: clearlySharper * firstSharpness }
  for (let i = 1; i < frameCount; i++) {
    await gap
    gap = wait(frameGap)
    const frame = await copyNextFrame(film)
    if (!frame) break
    const sharpness = measureSharpness(frame)
    if (sharpness > best.sharpness) best = { frame, sharpness }
    else frame.close()
    // On a slow tablet, more frames of a steady picture are not worth their time.
    if (performance.now() - begun > frameCount * frameGap && Math.abs(sharpness / firstSharpness - 1) < steadyShare) break
  }
  if (best.frame !== first) {
    call.abort()
    cutout = cutOutFace(best.frame)
  }
  return { ...(await shrink(best.frame)), cutout }
}

/** Tells when a film on display has had no frame for three seconds, and when it has one. Gives the function that ends the watch. */
export function watchFrames(film: HTMLVideoElement, tell: (isFrozen: boolean) => void) {
  let seconds = 0
  let request = 0
  const timer = setInterval(() => {
    film.cancelVideoFrameCallback(request)
    request = film.requestVideoFrameCallback(() => {
      seconds = 0
      tell(false)
    })
    seconds = document.hidden || !film.offsetParent ? 0 : seconds + 1
    if (seconds <= 3) return
    seconds = 0
    tell(true)
  }, 1000)
  return () => {
    clearInterval(timer)
    film.cancelVideoFrameCallback(request)
  }
}
