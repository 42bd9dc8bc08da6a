// The outcomes of a border check, and the flag on entries that single nobody out.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { admin } from './officeseat.js'
import { fr, seated, wanted, world } from './world.js'

test('a common name asks for more, and parents then tell the namesakes apart', async () => {
  const namesake = (father, more) => world.cluster.entry({
    names: [{ kind: 'primary', full: 'Ibrahima NDIAYE' }], births: [{ date: '1979', place: 'Kaolack' }], parents: { father }, ...more,
  })
  const entries = [
    await namesake('Gorgui', { warnings: ['armed'], contact: 'Brigade de Rosso, 800 00 17', marks: 'Cicatrice au menton' }),
    await namesake('Birame'),
  ]
  const { page, context, wrong } = await seated('awa.diop')
  await page.getByLabel('Nom et prénoms').fill('Ebrima Njie')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: fr.more }).waitFor()
  await page.getByText('Demandez sa date de naissance.').waitFor()
  assert.doesNotMatch(await page.locator('.lead').innerText(), /NDIAYE|armé|Brigade/)
  await accessible(page, 'need more')
  await shot(page, 'need-more')

  await page.getByRole('button', { name: 'Corriger' }).click()
  await page.getByLabel('Année').fill('1979')
  await page.getByText('Parents et lieu de naissance').click()
  await page.getByLabel('Nom du père').fill('Gorgui Ndiaye')
  await page.getByLabel('Lieu de naissance', { exact: true }).fill('Kaolack')
  await accessible(page, 'parents')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: fr.lead }).waitFor()
  await page.getByText('Indices et détails').first().click()
  assert.match(await page.locator('.lead').innerText(), /Peut être armé[^]*Brigade de Rosso[^]*Même nom du père[^]*Même lieu de naissance/)
  await page.getByText('Cicatrice au menton').first().waitFor()
  await page.getByText('Orientez le voyageur vers la deuxième ligne.').waitFor()
  await shot(page, 'refer')
  await page.setViewportSize(sizes.desktop)
  await page.getByRole('row', { name: /Signes particuliers Fiche\s: Cicatrice au menton/ }).waitFor()
  await shot(page, 'refer-desktop')
  assert.deepEqual(wrong, [])
  await context.close()
  for (const { id } of entries) await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'end of the test')
})

test('the list of entries filters those that single nobody out, and says when they alert', async () => {
  await world.cluster.entry({ names: [{ kind: 'primary', full: 'Amadou DIOP' }] })
  const { page, context, wrong } = await admin('Personnes')
  await page.getByRole('link', { name: wanted }).waitFor()
  await page.getByLabel('À traiter').selectOption('indistinct')
  await page.getByRole('link', { name: wanted }).waitFor({ state: 'detached' })
  assert.match(await page.getByRole('row', { name: /Amadou DIOP/ }).innerText(), /Comme homonyme/)
  await shot(page, 'indistinct')
  assert.deepEqual(wrong, [])
  await context.close()
})
