// Pictures as a desk's camera gives them, drawn from portraits.
import { readFile } from 'node:fs/promises'

/** Runs in the page. */
async function paint({ persons, isBusy, condition }) {
  const pen = Object.assign(document.createElement('canvas'), { width: 1280, height: 960 }).getContext('2d', { willReadFrequently: true })
  let seed = 1
  const random = (limit) => (seed = (seed * 48271) % 2147483647) % limit
  function fill(colour, ...rectangle) {
    pen.fillStyle = colour
    pen.fillRect(...rectangle)
  }
  fill(condition === 'backlight' ? '#fff' : '#b9b4a8', 0, 0, 1280, 960)
  for (let i = 0; isBusy && i < 300; i++) {
    fill(`hsl(${random(360)} 20% ${20 + random(65)}% / 0.7)`, random(1280), random(960), 4 + random(160), 4 + random(160))
  }
  for (const { encoded, box, side, x = 640, y = 460 } of persons) {
    const portrait = await createImageBitmap(new Blob([Uint8Array.from(atob(encoded), (c) => c.charCodeAt(0))]))
    const scale = side / (box.right - box.left)
    const [left, top] = [x - (scale * (box.left + box.right)) / 2, y - (scale * (box.top + box.bottom)) / 2]
    const size = [scale * portrait.width, scale * portrait.height]
    pen.imageSmoothingQuality = condition === 'shake' ? 'low' : 'high'
    for (let i = 0; i < (condition === 'shake' ? 9 : 1); i++) {
      pen.globalAlpha = 1 / (i + 1)
      pen.drawImage(portrait, left + (i * side) / 130, top, ...size)
    }
    pen.globalAlpha = 1
    if (condition === 'backlight') fill('#000b', x - 0.8 * side, y - side, 1.6 * side, 960)
    if (condition === 'cloth') fill('#35508a', x - 0.45 * side, y + 0.1 * side, 0.9 * side, 0.6 * side)
    for (const offset of condition === 'sunglasses' ? [-0.38, 0.04] : []) {
      fill('#111', x + offset * side, y - 0.32 * side, 0.34 * side, 0.24 * side)
    }
  }
  if (condition === 'dusk') fill('#000a', 0, 0, 1280, 960)
  const pixels = pen.getImageData(0, 0, 1280, 960)
  const noise = Int8Array.from({ length: 65_536 }, () => random(7) + random(7) - 6)
  for (let i = 0, { data } = pixels; i < data.length; i++) if (i % 4 < 3) data[i] += noise[(i >> 2) & 65_535]
  pen.putImageData(pixels, 0, 0)
  globalThis.scene = pen.canvas
}

/** Reads a portrait, and has the node of a signed-in page find its face. The box is undefined unless there is exactly one. */
export async function readPortrait(page, file) {
  const encoded = await readFile(file, 'base64')
  const { origin } = new URL(page.url())
  const answer = await page.request.post(`${origin}/v1/faces/quality`, { data: { photo: { image: encoded } }, headers: { Origin: origin } })
  if (!answer.ok()) throw new Error(await answer.text())
  return { encoded, box: (await answer.json()).box }
}

/**
 * Leaves a canvas of 1280 x 960 pixels with seeded noise in the page, as `scene`. A person is a portrait with the side of its face
 * and, if off centre, its x and y. isBusy clutters the wall. condition is dusk, backlight, shake, sunglasses or cloth.
 */
export const drawScene = (page, persons, options) => page.evaluate(paint, { persons, ...options })

/** Gives that canvas as a JPEG. */
export async function readScene(page) {
  const url = await page.evaluate(() => globalThis.scene.toDataURL('image/jpeg', 0.92))
  return Buffer.from(url.split(',')[1], 'base64')
}
