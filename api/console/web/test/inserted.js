// A document's lines that come without a reader's keys: from an Android reader, from the clipboard, or typed in the wrong field.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { insert, makeZone, openDesk, scan } from './wedge.js'
import { fr } from './world.js'

const makeClean = (width) => makeZone('VAMZOLI<<AWA', 'A93304471', { width })
const wanted = makeZone('WXOHALT<<ZERBINETTA', 'R55120983', { born: '740812' })
const cut = (text, size) => text.match(new RegExp(`[^]{1,${size}}`, 'g'))
const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const listSent = async (searches) => (await searches()).map((s) => [s.mrz?.lines, s.names, s.documents, s.birth])
const alone = (lines) => [lines, undefined, undefined, undefined]

test('inserted lines are searched as a document, however they are cut and whichever field has the focus', async () => {
  const { page, context, wrong, searches } = await openDesk({ viewport: sizes.desktop })
  const [passport, card] = [makeClean(44), makeClean(30)]
  const short = passport.map((line) => line.replace(/<+$/, ''))
  const cases = [
    ['name', passport, [passport.join('\n')]],
    ['name', passport, [passport.join(''), 'Enter']],
    ['name', passport, [passport[0], 'Enter', passport[1], 'Enter']],
    ['name', passport, [passport[0], '\n', passport[1], '\n']],
    ['name', short, [`${short.join('\r\n')}\r\n`]],
    ['name', passport, cut(passport.join('\n'), 5)],
    ['number', card, card],
    ['day', passport, cut(passport.join(''), 3)],
    ['zone', passport, [...passport.join('\n')]],
  ]
  for (const [field, , pieces] of cases) {
    await page.locator(`#${field}`).focus()
    const answered = page.waitForResponse('**/v1/match')
    await insert(page, pieces)
    await answered
    await waitForHeading(page, 'Aucune piste')
    await page.getByRole('button', { name: 'Corriger' }).click() // The form comes back with the last traveller in it.
  }
  assert.deepEqual(await listSent(searches), cases.map(([, lines]) => alone(lines)))
  assert.deepEqual(wrong, [])
  await context.close()
})

test('line 1 alone is never searched, and a late line 2 completes it', async () => {
  const { page, context, wrong, searches } = await openDesk()
  await page.locator('#name').focus()
  await insert(page, [wanted[0], 'Enter'])
  await page.getByText('Une seule ligne du document a été lue').waitFor()
  await accessible(page, 'one line')
  await shot(page, 'scan-one-line')
  await insert(page, [wanted[1]])
  await waitForHeading(page, fr.lead)
  assert.deepEqual(await listSent(searches), [alone(wanted)])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('lines that a person pastes or types into the name are read as a document, and a pasted name stays a name', async () => {
  const { page, context, wrong, searches } = await openDesk({ permissions: ['clipboard-read', 'clipboard-write'] })
  const lines = makeClean(44)
  async function paste(text) {
    await page.evaluate((text) => navigator.clipboard.writeText(text), text)
    await page.locator('#name').press('Control+V')
  }
  async function goOn() {
    await waitForHeading(page, 'Aucune piste')
    await page.getByRole('button', { name: 'Voyageur suivant' }).click()
    await page.locator('#name').focus()
  }
  await paste(lines.join('\n'))
  await goOn()
  await scan(page, `${lines.join(' ').toLowerCase()}\n`, { pace: 200 })
  await goOn()
  await scan(page, `Awa ${lines[0]}\n`, { pace: 200 })
  await page.getByText('Une seule ligne du document a été lue').waitFor()
  await scan(page, lines[1], { pace: 200 })
  await page.getByRole('button', { name: fr.search, exact: true }).click()
  await goOn()
  await paste('PERPETUAVAMZOLIQUINTRELLXAVIERA')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'N’a qu’un seul nom' }).waitFor()
  assert.deepEqual((await searches()).map((s) => [s.mrz?.lines, s.names?.[0].full]), [
    [lines, undefined], [lines, undefined], [lines, 'Awa'], [undefined, 'PERPETUAVAMZOLIQUINTRELLXAVIERA'],
  ])
  assert.deepEqual(wrong, [])
  await context.close()
})
