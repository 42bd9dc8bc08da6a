// What a screen must show before anybody scrolls, on the two reference screens and in each language.
import assert from 'node:assert/strict'
import { accessible, shot } from './browser.js'
import { en, fr, pt } from './catalogue.js'

export const windows = [{ width: 360, height: 740 }, { width: 1366, height: 768 }]
const languages = { fr: ['Français', fr], en: ['English', en], pt: ['Português', pt] }

/** Fails unless all of an element lies in the window, with nothing over its corners or its middle. */
export async function expectWhole(element, where) {
  await element.waitFor()
  const isWhole = await element.evaluate(async (part) => {
    await document.fonts.ready
    const e = part.getClientRects().length > 1 ? part.parentElement : part // Text that wraps has no box of its own.
    const { left, right, top, bottom } = e.getBoundingClientRect()
    const inset = Math.min(6, (bottom - top) / 3)
    const points = [[left + 8, top + inset], [right - 8, top + inset], [left + 8, bottom - inset], [(left + right) / 2, bottom - 1]]
    const isFree = ([x, y]) => {
      const found = document.elementFromPoint(x, y)
      return found && (e.contains(found) || found.contains(e))
    }
    return top >= 0 && bottom <= innerHeight && right <= innerWidth && points.every(isFree)
  })
  assert.ok(isWhole, `${where}: ${element} is cut or covered`)
}

/** Chooses a language in the menu, and returns its words. */
export async function speak(page, code) {
  const [name, words] = languages[code]
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  await page.getByRole('button', { name }).click()
  await page.locator(`html[lang=${code}]`).waitFor()
  await page.keyboard.press('Escape')
  return words
}

/**
 * Checks the first window of the screen that is open, at both sizes and in all three languages. listParts(words, code, size) gives
 * the elements that must be whole.
 */
export async function checkFirstWindow(page, name, listParts) {
  for (const code of ['pt', 'en', 'fr']) {
    const words = await speak(page, code)
    for (const size of windows) {
      await page.setViewportSize(size)
      const parts = listParts(words, code, size)
      await Promise.all(parts.map((part) => part.waitFor()))
      await page.evaluate(() => scrollTo(0, 0))
      await shot(page, `first-${name}-${size.width}-${code}`)
      for (const part of parts) await expectWhole(part, `${name} at ${size.width} in ${code}`)
      if (code === 'fr') await accessible(page, `${name} at ${size.width}`)
    }
  }
}
