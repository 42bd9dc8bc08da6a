// Changing several entries at once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { acceptCosts } from './costs.js'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { admin } from './officeseat.js'
import { act } from './person.js'
import { world } from './world.js'

async function filterByCase(page, reference, count) {
  await page.getByLabel('Affaire', { exact: true }).fill(reference)
  await page.keyboard.press('Enter')
  await page.getByText(count).waitFor()
}

test('a set of entries is changed after a preview, and the change is undone', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Specimen WXLOT' }], case_reference: 'LOT-1' })
  const countries = async () => (await world.cluster.vigie('entry', 'get', id)).releasable_to ?? []
  const { page, context, wrong } = await admin('Personnes')
  await filterByCase(page, 'LOT', 'Cette personne')
  await act(page, 'Modifier plusieurs fiches')
  await page.getByLabel('Pays à ajouter').fill('Gambie')
  await page.getByLabel('Motif').fill('Accord du 12 novembre')
  await press(page, 'Voir ce qui changerait')
  await page.getByText('À modifier : 1.').waitFor()
  assert.deepEqual(await countries(), [], 'a preview writes nothing')
  await accessible(page, 'preview of a change')
  await shot(page, 'office-change-many', { fullPage: true })
  await press(page, 'Modifier 1 fiche')
  await page.getByText('Modifiées : 1.').waitFor()
  assert.deepEqual(await countries(), ['GMB'])
  acceptCosts(page)
  await press(page, 'Défaire cette modification')
  await page.getByText('Rétablies : 1.').waitFor()
  assert.deepEqual(await countries(), [])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a case of 300 is ended, 20 come back, and each has one row and one history', async () => {
  const { page, context, wrong } = await admin('Personnes')
  const follow = (name) => page.getByRole('link', { name, exact: true }).click()
  async function look(name) {
    await accessible(page, name)
    for (const size of ['phone', 'desktop']) {
      await page.setViewportSize(sizes[size])
      await fits(page, name)
      await shot(page, `office-many-${name}-${size}`)
    }
  }
  /** Holds the second request of a write, stops there, and goes on. */
  async function stopHalfway(button) {
    let writes = 0
    const held = Promise.withResolvers()
    await page.route((url) => url.search === '?dry_run=false', (route) => (++writes === 2 ? held.resolve() : route.continue()))
    await Promise.all([held.promise, press(page, button)])
    await page.getByRole('progressbar', { name: /Fiches traitées\s: 256 sur 300/ }).waitFor()
    await look('progress')
    await press(page, 'Arrêter')
    await page.getByText(/256 sur 300\. Une partie/).waitFor()
    await look('stopped')
    await press(page, 'Reprendre l’écriture')
  }
  async function write(button, done, begin = (name) => press(page, name)) {
    await page.getByLabel('Motif').fill('Ordonnance du juge')
    await press(page, 'Voir ce qui changerait')
    await page.getByRole('button', { name: button }).waitFor()
    await look(button.split(' ')[0])
    await begin(button)
    await page.getByText(done).waitFor()
  }
  const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString()
  const lines = [...Array(301).keys()].map((i) => ({
    line: i + 1,
    entry: {
      names: [{ kind: 'primary', full: `Specimen WX${String.fromCharCode(65 + i / 26, 65 + (i % 26))}` }], specimen: true,
      category: 'smuggler', action: 'locate', legal_basis: 'specimen', offence: 'specimen', case_reference: i ? 'ENQ-7' : 'ENQ-70',
      issued: inDays(-1), review_by: inDays(300), expires_at: inDays(700),
    },
  }))
  for (let at = 0; at < lines.length; at += 100) {
    const request = { data: { lines: lines.slice(at, at + 100) }, headers: { Origin: world.url } }
    assert.ok((await page.request.post(`${world.url}/v1/imports/enquete/entries`, request)).ok())
  }

  await filterByCase(page, 'enq 7', 'Ces 300 personnes')
  await press(page, 'En fichier')
  await page.getByText('300 fiches à exporter').waitFor()
  await look('filter')
  await follow('Retirer')
  await page.getByRole('group').getByRole('button').nth(1).click()
  await write('Retirer 300 fiches', 'Modifiées : 300.', stopHalfway)

  await follow('Voir ces fiches')
  await page.getByText('Ces 300 personnes').waitFor()
  const rows = page.locator('.data tbody tr')
  for (let i = 0; i < 20; i++) await rows.nth(i).getByRole('checkbox').check()
  await look('ticked')
  await follow('Réinscrire')
  await write('Réinscrire 20 fiches', 'Modifiées : 20.')
  assert.equal((await world.cluster.vigie('entry', 'list', '--case', 'ENQ', '--status', 'active')).items.length, 21)

  await page.getByRole('row').getByRole('link').first().click()
  await page.getByText('Réinscription sur la liste').waitFor()
  await page.getByText('Inscription sur la liste', { exact: true }).waitFor()
  await look('person')
  assert.deepEqual(wrong, [])
  await context.close()
})
