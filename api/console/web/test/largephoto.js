// Photos as large as a phone's, made in the page, and a record of what the console sends of them.
import { readFile } from 'node:fs/promises'

/**
 * Enlarges a square portrait to 3000 x 4000 pixels with seeded noise, and leaves it in the page as `largePhoto`. share is the part
 * of the width that the portrait takes. Gives the file's size.
 */
export async function makeLargePhoto(page, file, share = 1) {
  return page.evaluate(async ([encoded, share]) => {
    const portrait = await createImageBitmap(new Blob([Uint8Array.from(atob(encoded), (c) => c.charCodeAt(0))]))
    const [canvas, tile, noise] = [new OffscreenCanvas(3000, 4000), new OffscreenCanvas(500, 500), new ImageData(500, 500)]
    for (let i = 0, seed = 1; i < noise.data.length; i++) noise.data[i] = i % 4 === 3 ? 27 : (seed = (seed * 48271) % 2147483647) % 256
    tile.getContext('2d').putImageData(noise, 0, 0)
    const [pen, side] = [canvas.getContext('2d', { alpha: false }), 3000 * share]
    pen.drawImage(portrait, 0, 0, 60, 80, 0, 0, 3000, 4000) // Its corner gives the background.
    pen.drawImage(portrait, (3000 - side) / 2, (4000 - side) / 2, side, side)
    pen.fillStyle = pen.createPattern(tile, 'repeat')
    pen.fillRect(0, 0, 3000, 4000)
    const bytes = await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.94 })
    globalThis.largePhoto = new File([bytes], 'photo.jpg', { type: 'image/jpeg' })
    return globalThis.largePhoto.size
  }, [await readFile(file, 'base64'), share])
}

/** Chooses that photo in the officer's form, and searches. */
export const searchLargePhoto = (page) => page.locator('input[type=file]').first().evaluate((input) => {
  const chosen = new DataTransfer()
  chosen.items.add(globalThis.largePhoto)
  input.files = chosen.files
  globalThis.uploads = []
  input.dispatchEvent(new Event('change', { bubbles: true }))
  input.form.requestSubmit()
})

/** Notes in `uploads` the bytes and the answer of each search. It must run before the console, which keeps the `fetch` that it finds. */
export function recordUploads() {
  const { fetch } = globalThis
  globalThis.fetch = async (request, ...more) => {
    if (!request.url?.endsWith('/v1/match')) return fetch(request, ...more)
    const { size } = await request.clone().blob()
    const response = await fetch(request, ...more)
    globalThis.uploads?.push({ size, lead: await response.clone().json() })
    return response
  }
}
