import assert from 'node:assert/strict'
import { test } from 'node:test'
import { press, sizes } from './browser.js'
import { password, seated, until } from './world.js'

// The account is new, so its session is the one that follows a change of password.
test('the node refuses what a locked screen asks for, and the screen follows a lock of another tab', async () => {
  const { page, context } = await seated('a.sy', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  const readList = () => page.evaluate(async () => (await (await fetch('/v1/entries')).json()).code)
  const unlock = async () => {
    await page.getByLabel('Mot de passe', { exact: true }).fill(password)
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Menu' }).waitFor()
  }
  await press(page, 'Menu')
  await press(page, 'Verrouiller l’écran')
  await until(async () => (await readList()) === 'screen_locked', 'the node serves a locked screen')
  await unlock()
  assert.equal(await readList(), undefined)

  await page.evaluate(() => fetch('/v1/me/presence', { method: 'DELETE' }))
  await page.evaluate(() => (location.hash = '#/accounts'))
  await page.getByRole('heading', { name: 'Écran verrouillé' }).waitFor()
  await unlock()
  await page.getByRole('row', { name: /a\.sy/ }).waitFor()
  await context.close()
})
