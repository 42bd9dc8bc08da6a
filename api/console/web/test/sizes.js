import assert from 'node:assert/strict'
import { accessible, fits, shot } from './browser.js'

export const phone = { width: 360, height: 640 }
/** A phone at 130 % zoom, and one with the browser's bars. */
export const smallest = [{ width: 277, height: 431 }, { width: 360, height: 512 }]
export const laptop = { width: 1366, height: 768 }

/** Checks a screen on a phone and a laptop, and takes its pictures, from the element `top` on if one is given. */
export async function inspect(page, name, top) {
  await fits(page, name)
  for (const size of [phone, laptop]) {
    await page.setViewportSize(size)
    await top?.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 95))
    await shot(page, `${name}-${size.width}`)
  }
  await accessible(page, name)
}

/** Fails if the page is wider than the screen, or if a part of the element is off the screen or beneath something else. */
export async function expectUncovered(page, element) {
  const found = await element.evaluate((e) => {
    const { left, right, top, bottom } = e.getBoundingClientRect()
    const isFree = [top + 3, bottom - 3].every((y) => e.contains(document.elementFromPoint(left + 12, y)))
    return { isFree, overflows: Math.max(right, document.documentElement.scrollWidth) > innerWidth }
  })
  assert.deepEqual(found, { isFree: true, overflows: false }, `${element} at ${JSON.stringify(page.viewportSize())}`)
}
