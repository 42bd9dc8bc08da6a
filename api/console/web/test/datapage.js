// The data page of a passport, as a camera sees it.
import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'

const glyphs = await readFile(resolve(import.meta.dirname, '../../../../matcher/ocr/glyphs.png'), 'base64')

/** Draws a data page, which stays in the browser as `dataPage`, and gives it as a JPEG. `overprint` adds a character in the first line. */
export async function drawPage(page, lines, { portrait, overprint } = {}) {
  const bytes = await page.evaluate(async ({ glyphs, lines, portrait, overprint }) => {
    const open = (base64) => createImageBitmap(new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]))
    const sheet = await open(glyphs)
    const canvas = (globalThis.dataPage = Object.assign(document.createElement('canvas'), { width: 1200, height: 850 }))
    const pen = canvas.getContext('2d')
    pen.fillStyle = '#e8e2d0'
    pen.fillRect(0, 0, 1200, 850)
    if (portrait) pen.drawImage(await open(portrait), 40, 200, 420, 420)
    // The glyphs are white on black: they are added up apart, and then taken away from the paper.
    const ink = new OffscreenCanvas(1200, 850).getContext('2d')
    ink.globalCompositeOperation = 'lighter'
    ink.imageSmoothingQuality = 'high'
    const print = (character, line, place, strength) => {
      ink.globalAlpha = strength
      const at = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ<'.indexOf(character)
      ink.drawImage(sheet, 128 * at, 0, 128, 192, 70 + 24 * place, 700 + 56 * line, 24, 36)
    }
    lines.forEach((text, line) => [...text].forEach((c, place) => print(c, line, place, !line && place === overprint?.place ? 0.4 : 0.8)))
    if (overprint) print(overprint.character, 0, overprint.place, 0.4)
    pen.globalCompositeOperation = 'difference'
    pen.drawImage(ink.canvas, 0, 0)
    const blob = await new Promise((done) => canvas.toBlob(done, 'image/jpeg', 0.9))
    return [...new Uint8Array(await blob.arrayBuffer())]
  }, { glyphs, lines, overprint, portrait: portrait && (await readFile(portrait, 'base64')) })
  return Buffer.from(bytes)
}
