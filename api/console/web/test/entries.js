// Entries that are written over a poor link, or while a session ends: each says what was typed for it, once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import './imports.js'
import { admin, describe, press } from './office.js'
import { fr, held, password, world } from './world.js'

test('an entry that comes late does not take the place of the one that is changed', async () => {
  const [late, other] = [await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ousmane Xardo' }] }), await world.cluster.entry({ names: [{ kind: 'primary', full: 'Penda Xoulé' }] })]
  const { page, context, wrong } = await admin('Fiches')
  const change = (id) => page.evaluate((at) => (location.hash = at), `#/entries/${id}%2Fedit`)
  const at = (u) => u.pathname === `/v1/entries/${late.id}`
  const go = await held(page, at)
  const asked = page.waitForRequest((r) => at(new URL(r.url())))
  await change(late.id)
  await asked
  await change(other.id)
  const name = page.getByLabel('Nom complet')
  await name.waitFor()
  const answer = page.waitForResponse((r) => at(new URL(r.url())))
  go()
  await (await answer).finished()
  await page.evaluate(() => new Promise((ok) => requestAnimationFrame(() => requestAnimationFrame(ok))))
  assert.equal(await name.inputValue(), 'Penda Xoulé')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a session that ends while an entry is sent costs no second entry', async () => {
  const { page, context, wrong } = await admin('Fiches')
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Fodé SYLLA')
  const entries = (u) => u.pathname === '/v1/entries'
  await page.route(entries, async (route) => {
    await route.fetch()
    await page.evaluate(() => fetch('/v1/sessions/current', { method: 'DELETE' }))
    await route.abort()
  }, { times: 1 })
  const again = page.waitForResponse((r) => entries(new URL(r.url())) && r.status() === 401)
  await press(page, 'Enregistrer le brouillon')
  await again
  await page.getByLabel(fr.password, { exact: true }).fill(password)
  await press(page, fr.signin)
  await press(page, 'Enregistrer le brouillon')
  await page.getByRole('heading', { name: 'Fodé SYLLA' }).waitFor()
  const { items } = await world.cluster.vigie('entry', 'list')
  assert.equal(items.filter((e) => e.names[0].full === 'Fodé SYLLA').length, 1)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a new entry that is half typed is still there when another one was changed meanwhile', async () => {
  const other = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Sékou Xilwa' }] })
  const { page, context, wrong } = await admin('Fiches')
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Moussa Xamitié')
  await page.evaluate((at) => (location.hash = at), `#/entries/${other.id}%2Fedit`)
  await page.getByRole('heading', { name: 'Modifier la fiche' }).waitFor()
  const name = page.getByLabel('Nom complet')
  await name.waitFor()
  assert.equal(await name.inputValue(), 'Sékou Xilwa')
  await page.evaluate(() => (location.hash = '#/entries/new'))
  await page.getByRole('heading', { name: 'Nouvelle fiche' }).waitFor()
  assert.equal(await name.inputValue(), 'Moussa Xamitié')
  await press(page, 'Enregistrer le brouillon')
  await page.getByRole('heading', { name: 'Moussa Xamitié' }).waitFor()
  await page.evaluate(() => (location.hash = '#/entries/new'))
  await page.getByRole('heading', { name: 'Nouvelle fiche' }).waitFor()
  assert.equal(await name.inputValue(), '')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a list whose import was undone is not said to be there, and can be imported again', async () => {
  const { page, context, wrong } = await admin('Fiches')
  await page.getByRole('link', { name: 'Importer une liste' }).click()
  const csv = 'NOM;PRENOMS;NAISSANCE;MESURE;MOTIF;MANDAT;DOSSIER\nXUNDU;Astou;1980;arrestation;Trafic;M 1;U-1\n'
  const check = async () => {
    await page.setInputFiles('input[type=file]', { name: 'liste.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) })
    await press(page, 'Vérifier, sans rien écrire')
  }
  const listed = async () => (await world.cluster.vigie('entry', 'list')).items.some((e) => e.status === 'active' && e.names[0]?.full === 'Astou XUNDU')
  await check()
  await press(page, 'Écrire 1 fiche')
  await page.getByText('1 ligne écrite').waitFor()
  const batch = await page.locator('code').innerText()
  await page.getByText('Annuler un import').click()
  await page.getByLabel('Nom du lot').fill(batch)
  await page.getByLabel('Motif').fill('Mauvaise mesure')
  await press(page, 'Annuler l’import')
  await page.getByText('1 lignes annulées').waitFor()
  assert.ok(!(await listed()))
  await press(page, 'Un autre fichier')
  await check()
  await page.getByText('Cet import a déjà écrit 1 ligne, retirée depuis').waitFor()
  await press(page, 'Les reprendre dans l’import')
  await press(page, 'Écrire 1 fiche')
  await page.getByText('1 ligne écrite').waitFor()
  assert.ok(await listed())
  assert.deepEqual(wrong, [])
  await context.close()
})

test('parents, warnings and contact are typed, shown, kept by another change, and listed in the history', async () => {
  const { page, context, wrong } = await admin('Fiches')
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Lansana XOUMAH')
  await page.getByLabel('Père').fill('Sékou')
  await page.getByLabel('Mère').fill('Mabinty BANGOURA')
  await page.getByLabel('Armé').check()
  await page.getByLabel('Qui appeler').fill('Permanence, 800 00 17')
  await press(page, 'Enregistrer le brouillon')
  await page.getByRole('heading', { name: 'Lansana XOUMAH' }).waitFor()
  assert.match(await page.locator('dl.told').first().innerText(), /Père\s+Sékou\s+Mère\s+Mabinty BANGOURA[^]*Armé[^]*Permanence, 800 00 17/)
  await page.getByRole('link', { name: 'Modifier', exact: true }).click()
  await page.getByLabel('Risque de fuite').check()
  await press(page, 'Enregistrer')
  await page.getByText('Historique : qui a changé quoi', { exact: true }).click()
  await page.locator('ol.changes').getByText('Risque de fuite').waitFor()
  const { id } = (await world.cluster.vigie('entry', 'list')).items.find((e) => e.names[0]?.full === 'Lansana XOUMAH')
  const { parents, warnings, contact } = await world.cluster.vigie('entry', 'get', id)
  assert.deepEqual(parents, { father: 'Sékou', mother: 'Mabinty BANGOURA' })
  assert.deepEqual([warnings, contact], [['armed', 'escape_risk'], 'Permanence, 800 00 17'])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('parents, warnings and contact are imported from their columns', async () => {
  const { page, context, wrong } = await admin('Fiches')
  await page.getByRole('link', { name: 'Importer une liste' }).click()
  const csv = 'NOM;PRENOMS;NAISSANCE;Père;Mère;Dangers;Qui appeler;MESURE;MOTIF;MANDAT;DOSSIER\n' +
    'XIRASSY;Bintou;1981;Kaba;Saran KEITA;armé, violent;Brigade, 800 00 18;arrest;Trafic;M 2;U-2\n'
  await page.setInputFiles('input[type=file]', { name: 'filiation.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) })
  await press(page, 'Vérifier, sans rien écrire')
  await press(page, 'Écrire 1 fiche')
  await page.getByText('1 ligne écrite').waitFor()
  const { id } = (await world.cluster.vigie('entry', 'list')).items.find((e) => e.names[0]?.full === 'Bintou XIRASSY')
  const { parents, warnings, contact } = await world.cluster.vigie('entry', 'get', id)
  assert.deepEqual([parents, warnings, contact], [{ father: 'Kaba', mother: 'Saran KEITA' }, ['armed', 'violent'], 'Brigade, 800 00 18'])
  assert.deepEqual(wrong, [])
  await context.close()
})
