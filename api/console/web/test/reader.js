// A keyboard-wedge reader at the officer's desk, in every state of the screen.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { garble, makeZone, openDesk, passports, scan } from './wedge.js'
import { fr, password } from './world.js'

const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const splitText = (text) => text.trim().split('\n')

/** Scans, and waits until the node has answered the search that follows. */
async function scanAndWait(page, text, how) {
  const answered = page.waitForResponse('**/v1/match')
  await scan(page, text, how)
  await answered
}

test('a clean traveller costs no tap, and a scan over their result is a new traveller', async () => {
  const { page, context, wrong, searches } = await openDesk()
  await page.getByRole('button', { name: 'Menu' }).focus()
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aucune piste')
  assert.equal(await page.locator('#menu').count(), 0, 'the reader’s Enter pressed no button')
  await scan(page, passports.wanted)
  await waitForHeading(page, fr.lead)
  assert.deepEqual((await searches()).map((s) => s.mrz.lines), [passports.clean, passports.wanted].map(splitText))
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a scan joins a photo and data that were not searched yet, and never those that were', async () => {
  const { page, context, wrong, searches } = await openDesk({ viewport: sizes.desktop, hasTouch: false })
  await page.setInputFiles('input[type=file]', portraits[3])
  await page.getByLabel('Nom et prénoms').fill('Xavier')
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aucune piste')
  assert.equal(await page.locator('#name').inputValue(), 'Xavier', 'no character of the scan stays in the field')
  // A wide screen shows the form beside the result.
  await page.getByLabel('Nom et prénoms').focus()
  await scan(page, passports.wanted)
  await waitForHeading(page, fr.lead)
  assert.deepEqual((await searches()).map((s) => [s.photos, s.names]), [[['live'], [{ full: 'Xavier' }]], [[], undefined]])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a second scan waits for a late answer: it follows a clean one by itself, and never hides a lead', async () => {
  const { page, context } = await openDesk()
  async function scanBeforeTheAnswer(first, second) {
    // Every search waits, also the one that is sent again after the reader's first keys went into a field.
    let release
    const released = new Promise((ok) => (release = ok))
    await page.route('**/v1/match', (route) => released.then(() => route.continue()).catch(() => {}))
    const asked = page.waitForRequest('**/v1/match')
    await scan(page, first)
    await asked
    await scan(page, second)
    await page.locator('.held').waitFor()
    release()
  }
  await page.locator('#zone').focus()
  await scanBeforeTheAnswer(passports.clean, passports.other)
  await page.locator('.held').waitFor({ state: 'detached' })
  await waitForHeading(page, 'Aucune piste')
  assert.equal(await page.locator('#zone').inputValue(), passports.other.trim())
  await scanBeforeTheAnswer(passports.wanted, passports.clean)
  await page.getByRole('dialog', { name: 'Il manque un verdict' }).waitFor()
  assert.equal(await page.locator('#zone').inputValue(), passports.wanted.trim())
  await context.close()
})

test('readers are understood whatever their separators, formats and keyboards', async () => {
  const { page, context, wrong, searches } = await openDesk()
  const make = (width) => makeZone('VAMZOLI<<AWA', 'Q93304471', { width })
  const shorten = (lines) => lines.map((line) => line.replace(/<+$/, ''))
  const cases = [
    [make(44), '\t'], [make(44), ''], [make(36), ''], [make(30), ''], [shorten(make(44)), '\n'], [shorten(make(30)), '\n'],
    [make(44), '\n', { gives: garble.qwerty }], [make(44), '\n', { keyboard: 'azerty', gives: garble.azerty }],
    [make(44), '\n', { keyboard: 'azerty' }], [make(36), '\n', { gives: (c) => c.toLowerCase() }],
  ]
  for (const [lines, separator, how] of cases) {
    await scanAndWait(page, lines.join(separator) + separator, how)
    await waitForHeading(page, 'Aucune piste')
  }
  assert.deepEqual((await searches()).map((s) => s.mrz.lines), cases.map(([lines]) => lines))

  // Without the places of the keys the garbling cannot be undone, so it is named.
  await scan(page, passports.wanted, { keyboard: null, gives: garble.qwerty })
  await page.getByText('AZERTY ou QWERTY').waitFor()
  assert.equal(await page.locator('#lead-title').count(), 0, 'the last result is gone')
  assert.equal((await searches()).length, cases.length)
  await accessible(page, 'garbled scan')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a misread scan stops at the form, and scanning again keeps the photo', async () => {
  const { page, context, searches } = await openDesk()
  await page.setInputFiles('input[type=file]', portraits[3])
  await scan(page, passports.clean.replace('K407', 'K4O7'))
  await page.getByText('Un chiffre de contrôle est faux').first().waitFor()
  await page.getByText('À relire sur le document').waitFor()
  await shot(page, 'scan-misread')
  await scan(page, passports.clean)
  await waitForHeading(page, 'Aucune piste')
  assert.deepEqual((await searches()).at(-1).photos, ['live'])
  await context.close()
})

test('a fast typist is not a reader', async () => {
  const { page, context, searches } = await openDesk()
  await page.locator('#zone').focus()
  await scan(page, 'P<UTOQUINTRELL<<XAVIER', { pace: 90 })
  assert.equal(await page.locator('#zone').inputValue(), 'P<UTOQUINTRELL<<XAVIER')
  await page.locator('#zone').fill('')
  await page.getByLabel('Nom et prénoms').focus()
  await scan(page, 'PERPETUA VAMZOLI QUINTRELL XAVIERA\n', { pace: 40 })
  await waitForHeading(page, 'Aucune piste')
  assert.deepEqual((await searches()).map((s) => [s.names, s.mrz]), [[[{ full: 'PERPETUA VAMZOLI QUINTRELL XAVIERA' }], undefined]])
  await context.close()
})

test('a scan at a locked screen is no password, and is searched once the screen is open', async () => {
  const { page, context } = await openDesk()
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: 'Verrouiller l’écran' }).click()
  const field = page.getByLabel(fr.password, { exact: true })
  await field.focus()
  await scan(page, passports.wanted)
  await page.getByText('Un document a été lu').waitFor()
  assert.equal(await field.inputValue(), '')
  await accessible(page, 'locked with a scan')
  await field.fill(password)
  await page.getByRole('button', { name: 'Déverrouiller' }).click()
  await waitForHeading(page, fr.lead)
  await context.close()
})
