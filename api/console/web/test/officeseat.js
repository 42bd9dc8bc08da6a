// An administrator at a laptop, and what the tests of the office do with him.
import { accessible, shot, sizes } from './browser.js'
import { seated } from './world.js'

/** An administrator at a laptop, on one of the screens. */
export async function admin(at, options = {}) {
  const t = await seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop, hasTouch: false, ...options })
  if (at) await t.page.getByRole('navigation').getByRole('link', { name: at, exact: true }).click()
  return t
}
/** The picture at a desktop by day, and at a tablet by night. */
export async function pictures(page, name) {
  await accessible(page, name)
  await shot(page, `office-${name}`, { fullPage: true })
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.setViewportSize(sizes.tablet)
  await accessible(page, `${name}, dark`)
  await shot(page, `office-${name}-tablet-dark`, { fullPage: true })
  await page.emulateMedia({ colorScheme: 'light' })
  await page.setViewportSize(sizes.desktop)
}

export async function describe(page, name) {
  const [given, surname] = name.split(' ')
  await page.getByLabel('Nom de famille').fill(surname)
  await page.getByLabel('Prénoms').fill(given)
  await page.getByLabel('Catégorie').selectOption('smuggler')
  await page.getByLabel('Consigne').selectOption('locate')
  await page.getByLabel('Infraction').fill('Transport de migrants')
  await page.getByLabel('Base légale').fill('Mandat 12/2026')
  await page.getByLabel('Référence de l’affaire').fill('DKR-2026-0012')
}
