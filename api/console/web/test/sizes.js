import { accessible, fits, shot } from './browser.js'

export const phone = { width: 360, height: 640 }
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
