// Nothing that the officer entered, and no alert, is dropped without a question.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, press, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { openDesk, passports, scan } from './wedge.js'
import { fr } from './world.js'

const waitForQuestion = (page, name) => page.getByRole('dialog', { name }).waitFor()

test('a chosen verdict is not lost to the next traveller, the form or a scan', async () => {
  const { page, context, wrong, matches } = await openDesk()
  await scan(page, passports.wanted)
  await page.getByRole('button', { name: 'Autre personne' }).tap()
  await page.getByLabel('Visage comparé').check()
  for (const step of ['Voyageur suivant', 'Corriger']) {
    await press(page, step)
    await waitForQuestion(page, 'Votre verdict n’est pas enregistré')
    await press(page, 'Revenir')
  }
  // The focus is on the button that saves, which the reader's Enter must not press.
  await page.waitForFunction(() => document.activeElement?.textContent === 'Enregistrer le verdict')
  await scan(page, passports.clean)
  await waitForQuestion(page, 'Votre verdict n’est pas enregistré')
  await accessible(page, 'question')
  await shot(page, 'question')
  await press(page, 'Revenir')
  await page.locator('.go').getByText(/pas encore cherché.*QUINTRELL XAVIER/).waitFor()
  await shot(page, 'scan-held')
  assert.equal(matches(), 1)
  await press(page, 'Enregistrer le verdict')
  await page.getByText('présentez vos excuses').waitFor()
  await press(page, 'Voyageur suivant')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  assert.equal(await page.locator('#zone').inputValue(), passports.clean.trim())
  assert.equal(await page.locator('.held').count(), 0)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a lead without a verdict is left only on purpose', async () => {
  const { page, context, wrong } = await openDesk({ viewport: sizes.desktop, hasTouch: false })
  await scan(page, passports.wanted)
  await press(page, 'Voyageur suivant')
  await waitForQuestion(page, 'Il manque un verdict')
  await page.keyboard.press('Escape')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.locator('#name').focus()
  await page.keyboard.press('x')
  assert.equal(await page.locator('#name').inputValue(), '', 'the form beside the lead takes no key')
  await press(page, 'Corriger')
  await press(page, 'Corriger quand même')
  await press(page, fr.search)
  await page.getByRole('heading', { name: fr.lead }).waitFor()
  await scan(page, passports.clean)
  await waitForQuestion(page, 'Il manque un verdict')
  // The reader's Enter does not answer the question either.
  await scan(page, passports.other)
  await page.getByRole('dialog').getByText('VAMZOLI PERPETUA').waitFor()
  await press(page, 'Continuer quand même')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  assert.equal(await page.locator('#zone').inputValue(), passports.other.trim())
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the photo that came with a misread passport is neither dropped nor searched with another one', async () => {
  const { page, context, searches } = await openDesk()
  await page.setInputFiles('input[type=file]', portraits[3])
  await scan(page, passports.clean.replace('K407', 'K4O7'))
  await page.getByText('Un chiffre de contrôle est faux').first().waitFor()
  await scan(page, passports.other)
  await waitForQuestion(page, 'La saisie précédente n’a pas été cherchée')
  await press(page, 'Continuer quand même')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  assert.deepEqual((await searches()).at(-1).photos, [])

  // What is added after a result has not been searched either.
  await press(page, 'Corriger')
  await page.getByLabel('Nom et prénoms').fill('Perpetua')
  await scan(page, passports.clean)
  await waitForQuestion(page, 'La saisie précédente n’a pas été cherchée')
  await press(page, 'Revenir')
  assert.equal(await page.locator('#name').inputValue(), 'Perpetua')
  await context.close()
})
