// What the first screen of a phone says of each outcome.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { makeZone, passports, scan } from './wedge.js'
import { fr, seated, world } from './world.js'

/** Fails unless each of the things is wholly in sight without scrolling, and beneath no bar. */
async function expectInSight(page, things) {
  assert.equal(await page.evaluate(() => scrollY), 0)
  const { y: bar } = await page.locator('.lead .go').boundingBox()
  for (const thing of things) {
    const { y, height } = await (typeof thing === 'string' ? page.locator('.lead').getByText(thing).first() : thing).boundingBox()
    assert.ok(y + height <= bar, `${thing} ends at ${y + height}, below ${bar}`)
  }
}

const readMainButton = async (page) => (await page.locator('.lead .go .main').allInnerTexts()).join()

/** Checks the screen, and leaves pictures of it on a phone and on a tablet. */
async function inspect(page, name) {
  await accessible(page, name)
  await fits(page, name)
  await shot(page, `result-${name}-phone`)
  await page.setViewportSize(sizes.tablet)
  await page.emulateMedia({ colorScheme: 'dark' })
  await accessible(page, `${name}, dark`)
  await shot(page, `result-${name}-tablet-dark`)
  await page.emulateMedia({ colorScheme: 'light' })
  await page.setViewportSize(sizes.phone)
}

test('the first screen of a lead has the traveller, the instruction, all warnings, the photos and the verdict buttons', async () => {
  const describe = (full, more) => ({ action: 'arrest', names: [{ kind: 'primary', full }], births: [{ date: '1981-06-09' }], ...more })
  const entries = [
    await world.cluster.entry(describe('Ismaila XORBANE', { warnings: ['armed'], contact: 'Brigade de Rosso, 800 00 17' }), portraits[3]),
    await world.cluster.entry(describe('Ismaila XORBANNE', { warnings: ['escape_risk'] })),
  ]
  const { page, context, wrong } = await seated('awa.diop')
  await page.setInputFiles('input[type=file]', portraits[3])
  await scan(page, makeZone('XORBANE<<ISMAILA', 'B20481937', { born: '810609' }).join('\n'))
  await page.getByRole('heading', { name: '2 pistes à vérifier' }).waitFor()
  await page.waitForFunction(() => [...document.querySelectorAll('.pair img')].filter((i) => i.naturalWidth > 0).length === 2)
  await inspect(page, 'refer')
  await expectInSight(page, [
    'XORBANE ISMAILA', '09/06/1981 · B20481937', 'Orientez le voyageur', 'Peut être armé', 'Risque de fuite', 'Brigade de Rosso',
    page.locator('.pair'), page.locator('.offer').first(),
  ])
  const [photos, offer] = await Promise.all(['.frame', '.verdict'].map((part) => page.locator(part).first().boundingBox()))
  assert.ok(photos.y + photos.height <= offer.y, `the verdict buttons at ${offer.y} cover the photos, down to ${photos.y + photos.height}`)
  assert.equal(await page.locator('.evidence').first().isVisible(), false)
  await shot(page, 'result-refer-whole', { fullPage: true })

  assert.equal(await readMainButton(page), 'Envoyer en deuxième ligne')
  await page.locator('.lead .go .main').tap()
  await page.getByText('Transmis à la deuxième ligne').nth(1).waitFor()
  await page.locator('.lead .go .main', { hasText: 'Voyageur suivant' }).waitFor()
  await shot(page, 'result-referred-phone')
  await page.locator('.lead .go .main').tap()
  await page.getByRole('heading', { name: fr.form }).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
  for (const { id } of entries) await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'end of the test')
})

test('the outcomes differ in words, icon and sound, and red is for those who go to the second line', async () => {
  await world.cluster.vigie(
    'document', 'add', 'S61937204', '--issuer', 'UTO', '--status', 'stolen', '--reported', '2026-03-01', '--reference', 'SPECIMEN')
  const { page, context, wrong } = await seated('awa.diop')
  await page.evaluate(() => {
    globalThis.notes = []
    OscillatorNode.prototype.start = function () { globalThis.notes.push(this.frequency.value) }
    OscillatorNode.prototype.stop = () => {}
  })
  const takeNotes = () => page.evaluate(() => globalThis.notes.splice(0).join())
  const seen = []
  async function noteOutcome(heading) {
    await page.getByRole('heading', { name: heading }).waitFor()
    const look = await page.locator('.outcome').evaluate((e) => [getComputedStyle(e).backgroundColor, e.querySelector('svg').innerHTML])
    seen.push([...look, await page.locator('#instruction').innerText(), await takeNotes()])
  }

  await scan(page, passports.other)
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  assert.equal(await takeNotes(), '', 'the sound is off at first')
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByLabel('Un son à chaque réponse').check()
  await page.getByRole('button', { name: 'Menu' }).click()
  await takeNotes()

  await scan(page, passports.clean)
  await page.locator('#searched').getByText('QUINTRELL XAVIER').waitFor()
  await noteOutcome('Aucune piste')
  await expectInSight(page, ['Poursuivez le contrôle normal', 'Cherché avec'])
  assert.equal(await page.locator('.lead .problem').count(), 0, 'nothing looks like a warning')
  assert.equal(await readMainButton(page), 'Voyageur suivant')
  await inspect(page, 'none')

  await scan(page, makeZone('VAMZOLI<<PERPETUA', 'S61937204').join('\n'))
  await noteOutcome('Document signalé')
  await expectInSight(page, ['Conduisez le voyageur et son document', 'signalé volé', page.locator('.offer')])
  assert.equal(await readMainButton(page), 'Envoyer en deuxième ligne')
  await inspect(page, 'document')
  // The next scan does not wipe the alert away.
  await scan(page, passports.wanted)
  await page.getByRole('dialog', { name: 'Ce document est signalé' }).getByRole('button', { name: 'Continuer' }).click()
  await noteOutcome(fr.lead)

  await page.getByRole('button', { name: 'Voyageur suivant' }).click()
  await page.getByRole('button', { name: 'Continuer quand même' }).click()
  await page.getByLabel('Nom et prénoms').fill('Mamadou Diallo')
  await page.keyboard.press('Enter')
  await noteOutcome(fr.more)
  assert.equal(await readMainButton(page), 'Saisir la date de naissance')
  await inspect(page, 'more')
  const [colours, ...others] = [...seen[0].keys()].map((i) => seen.map((outcome) => outcome[i]))
  for (const signs of others) assert.equal(new Set(signs).size, 4, signs.join())
  assert.deepEqual(colours.map((colour) => colours.indexOf(colour)), [0, 1, 1, 3])
  assert.deepEqual(wrong, [])
  await context.close()
})
