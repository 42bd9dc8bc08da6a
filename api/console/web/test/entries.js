// Entries that are written over a poor link, or while a session ends: each says what was typed for it, once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { press } from './browser.js'
import { acceptCosts } from './costs.js'
import { admin, describe, pictures } from './officeseat.js'
import { editTab, findChanges } from './person.js'
import { openTab } from './stop.js'
import { fr, held, password, world } from './world.js'

test('an entry that comes late does not take the place of the one that is changed', async () => {
  const [late, other] = [await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ousmane Xardo' }] }), await world.cluster.entry({ names: [{ kind: 'primary', full: 'Penda Xoulé' }] })]
  const { page, context, wrong } = await admin('Personnes')
  const change = (id) => page.evaluate((at) => (location.hash = at), `#/entries/${id}%2Fedit-identity`)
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
  const { page, context, wrong } = await admin('Personnes')
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Fodé SYLLA')
  await page.getByLabel('Date de naissance', { exact: true }).fill('12 mars 1984')
  const entries = (u) => u.pathname === '/v1/entries'
  await page.route(entries, async (route) => {
    await route.fetch()
    await page.evaluate(() => fetch('/v1/sessions/current', { method: 'DELETE' }))
    await route.abort()
  }, { times: 1 })
  const again = page.waitForResponse((r) => entries(new URL(r.url())) && r.status() === 401)
  await press(page, 'Continuer')
  await again
  await page.getByLabel(fr.password, { exact: true }).fill(password)
  await press(page, fr.signin)
  await press(page, 'Continuer')
  await page.getByRole('heading', { name: 'Fodé SYLLA' }).waitFor()
  const { items } = await world.cluster.vigie('entry', 'list')
  assert.equal(items.filter((e) => e.names[0].full === 'Fodé SYLLA').length, 1)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a new entry that is half typed is still there when another one was changed meanwhile', async () => {
  const other = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Sékou Xilwa' }] })
  const { page, context, wrong } = await admin('Personnes')
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Moussa Xamitié')
  await page.evaluate((at) => (location.hash = at), `#/entries/${other.id}%2Fedit-identity`)
  await page.getByRole('form', { name: 'Modifier la fiche' }).waitFor()
  const name = page.getByLabel('Nom complet')
  await name.waitFor()
  assert.equal(await name.inputValue(), 'Sékou Xilwa')
  await page.evaluate(() => (location.hash = '#/entries/new'))
  await page.getByRole('heading', { name: 'Nouvelle fiche' }).waitFor()
  assert.equal(await page.getByLabel('Nom de famille').inputValue(), 'Xamitié')
  await press(page, 'Continuer')
  await page.getByRole('heading', { name: 'Moussa Xamitié' }).waitFor()
  await page.evaluate(() => (location.hash = '#/entries/new'))
  await page.getByRole('heading', { name: 'Nouvelle fiche' }).waitFor()
  assert.equal(await page.getByLabel('Nom de famille').inputValue(), '')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a list whose import was undone is not said to be there, and can be imported again', async () => {
  const { page, context, wrong } = await admin('Personnes')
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
  await press(page, 'Défaire cet import')
  await page.getByLabel('Motif').fill('Mauvaise mesure')
  acceptCosts(page)
  await press(page, 'Défaire l’import')
  await page.getByText('1 ligne défaite').waitFor()
  assert.ok(!(await listed()))
  await press(page, 'Choisir un autre fichier')
  await check()
  await press(page, 'Écrire 1 fiche')
  await page.getByText('1 ligne écrite').waitFor()
  assert.ok(await listed())
  assert.deepEqual(wrong, [])
  await context.close()
})

test('parents, warnings and contact are typed, shown, kept by another change, and listed in the history', async () => {
  const { page, context, wrong } = await admin('Personnes')
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Lansana XOUMAH')
  await page.getByLabel('Père').fill('Sékou')
  await page.getByLabel('Mère').fill('Mabinty BANGOURA')
  await page.getByLabel('Armé').check()
  await page.getByLabel('Qui appeler').fill('Permanence, 800 00 17')
  await press(page, 'Continuer')
  await page.getByRole('heading', { name: 'Lansana XOUMAH' }).waitFor()
  assert.match(await page.locator('dl.told').first().innerText(), /Père\s+Sékou\s+Mère\s+Mabinty BANGOURA[^]*Armé[^]*Permanence, 800 00 17/)
  await editTab(page, 'Mandat')
  await page.getByLabel('Risque de fuite').check()
  await press(page, 'Enregistrer')
  await page.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  await openTab(page, 'Modifications')
  await findChanges(page).getByText('Risque de fuite').waitFor()
  const { id } = (await world.cluster.vigie('entry', 'list')).items.find((e) => e.names[0]?.full === 'Lansana XOUMAH')
  const { parents, warnings, contact } = await world.cluster.vigie('entry', 'get', id)
  assert.deepEqual(parents, { father: 'Sékou', mother: 'Mabinty BANGOURA' })
  assert.deepEqual([warnings, contact], [['armed', 'escape_risk'], 'Permanence, 800 00 17'])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('parents, warnings and contact are imported from their columns', async () => {
  const { page, context, wrong } = await admin('Personnes')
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

test('births, dates, countries and numbers are read as people type them, and a refusal stands at its field', async () => {
  const { page, context, wrong } = await admin('Personnes')
  const field = (label) => page.getByLabel(label, { exact: true })
  const refusal = (label, text) => page.locator('.field', { has: field(label) }).getByText(text)
  const year = new Date().getUTCFullYear() + 2
  await page.getByRole('link', { name: 'Nouvelle fiche' }).click()
  await describe(page, 'Gora XIAM')
  await press(page, 'Ajouter un document')
  await field('Date de naissance').fill('31/02/1980')
  await field('Nationalités').fill('Sénégalaise')
  await field('Numéro').fill('CNI n° 1751198001234')
  await field('Pays émetteur').fill('NIG')
  await field('Expire le').fill('03/04/2031')
  await field('Fin').fill(`${year}`)
  await press(page, 'Continuer')
  await refusal('Date de naissance', 'Cette date n’existe pas').waitFor()
  await refusal('Pays émetteur', 'Niger (NER), Nigeria (NGA)').waitFor()
  await refusal('Fin', 'Il faut une date complète').waitFor()
  await pictures(page, 'typed')
  await field('Date de naissance').fill('vers 1980')
  await field('Pays émetteur').fill('Sénégal')
  await field('Fin').fill(`12 mars ${year}`)
  await press(page, 'Continuer')
  await editTab(page, 'Identité et photos')
  await field('Nationalités').fill('SEN, gambienne')
  await press(page, 'Enregistrer')
  await page.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  const { id } = (await world.cluster.vigie('entry', 'list')).items.find((e) => e.names[0]?.full === 'Gora XIAM')
  const { births, nationalities, documents: [paper], expires_at } = await world.cluster.vigie('entry', 'get', id)
  assert.deepEqual([births, nationalities, expires_at], [[{ date: '1978', to: '1982' }], ['SEN', 'GMB'], `${year}-03-12T23:59:59Z`])
  assert.deepEqual([paper.type, paper.number, paper.issuer, paper.expiry], ['identity_card', '1751198001234', 'SEN', '2031-04-03'])
  assert.deepEqual(wrong, [])
  await context.close()
})
