import assert from 'node:assert/strict'
import { test } from 'node:test'
import { acceptCosts } from './costs.js'
import { accessible, press, shot, sizes } from './browser.js'
import { seated, world } from './world.js'

const officer = await seated('edition.agent')
const supervisor = await seated('edition.chef', { role: 'supervisor' })
const admin = await seated('edition.admin', { role: 'administrator', viewport: sizes.desktop })

async function post({ page }, path, data) {
  const answer = await page.request.post(world.url + path, { data, headers: { Origin: world.url } })
  assert.ok(answer.ok(), await answer.text())
  return answer.json()
}

/** Confirms a hit on a name, and returns the entry's id. */
async function holdTraveller(full) {
  const { receipt, candidates: [{ entry_id }] } = await post(officer, '/v1/match', { names: [{ full }], purpose: 'test', reason: 'test' })
  const confirmed = { verdict: 'confirmed', grounds: ['fingerprints'] }
  const { id } = await post(officer, '/v1/adjudications', { receipt, entry_id, ...confirmed })
  await post(supervisor, `/v1/adjudications/${id}/verdicts`, confirmed)
  return entry_id
}

async function checkEdition(page, status) {
  const rows = ['Nom;Prénom;Né le;Dossier;Statut', 'XEDA;Ali;14/03/1980;E-1;recherché', `QWYXLOR;Barnabus;15/04/1981;E-2;${status}`]
  const file = { name: 'liste.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) }
  await page.getByLabel('Choisir le fichier').setInputFiles(file)
  await checkAs(page, 'Kayar')
}

async function checkAs(page, source) {
  await page.getByLabel('Nom de la liste').fill(source)
  await page.getByLabel('Consigne', { exact: true }).selectOption('arrest')
  await page.getByLabel('Infraction', { exact: true }).fill('Trafic de migrants')
  await page.getByLabel('Base légale', { exact: true }).fill('Mandat 7/2026')
  await press(page, 'Vérifier, sans rien écrire')
}

test('an edition shows who is held, passes the kind on, and asks before it lists the person again', async () => {
  const { page, wrong } = admin
  await page.goto(page.url().replace(/(#.*)?$/, '#/imports'))
  await checkEdition(page, 'recherché')
  await press(page, 'Écrire 2 fiches')
  await press(page, 'Choisir un autre fichier')
  const id = await holdTraveller('Barnabus QWYXLOR')

  await checkEdition(page, 'arrêté')
  await page.getByText('Une personne est retenue').waitFor()
  await press(page, 'Retirer 1 fiche')
  const dialog = page.getByRole('dialog')
  await dialog.getByText('Une personne est retenue').waitFor()
  await dialog.getByText('mène à la remise').waitFor()
  await accessible(page, 'edition-held')
  await shot(page, 'office-edition-held')
  await dialog.getByRole('textbox').fill('édition de juin')
  await dialog.getByRole('button', { name: /^Retirer/ }).click()
  await page.getByText('fiche retirée').waitFor()
  assert.equal((await world.cluster.vigie('entry', 'get', id)).end_kind, 'executed')

  await world.cluster.vigie('entry', 'erase', id, '--reason', 'by order')
  await page.reload()
  await checkEdition(page, 'recherché')
  await page.getByText('ou d’une personne semblable, a été retirée').waitFor()
  await press(page, 'Inscrire cette personne')
  await press(page, 'Écrire 1 fiche')
  await press(page, 'Choisir un autre fichier')
  const { items } = await world.cluster.vigie('entry', 'list', '--status', 'active')
  assert.equal(items.filter((entry) => entry.names[0]?.full === 'Barnabus QWYXLOR').length, 1)
  assert.deepEqual(wrong, [])
})

test('a respelt name is a question, and a row with another person’s code names that person', async () => {
  const { page } = admin
  const choose = (text) => page.getByLabel('Choisir le fichier')
    .setInputFiles({ name: 'liste.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
  await choose('Nom;Prénom;Né le;Dossier\nXEDDAH;Aliou;14/03/1980;E-1\nQWYXLOR;Barnabus;15/04/1981;E-2')
  await page.getByLabel('nouvelle édition de').selectOption('kayar')
  await page.getByText(/^Base légale\s: Mandat 7/).waitFor()
  await press(page, 'Vérifier, sans rien écrire')
  await page.getByText('Est-ce Ali XEDA').waitFor()
  await shot(page, 'office-edition-respelt')
  await page.getByRole('button', { name: /^Même personne/ }).click()
  await press(page, 'Écrire 1 fiche')
  await press(page, 'Choisir un autre fichier')

  const { items } = await world.cluster.vigie('entry', 'list', '--status', 'active')
  const { id, revision } = items.find((entry) => entry.names[0]?.full === 'Aliou XEDDAH')
  assert.equal(revision, 2)
  await choose(`Nom;Décision;Appréciation;Prochaine révision;Nouvelle fin;Code Vigie\nBarnabus QWYXLOR;levée;Mandat levé;;;${id}/2`)
  await press(page, 'Vérifier, sans rien écrire')
  await page.getByText('est celui de Aliou XEDDAH, 1980-03-14').waitFor()
  await page.getByRole('row', { name: /Rejet/ }).getByText('Aliou XEDDAH').first().waitFor()
  await shot(page, 'office-review-other-person')
  await page.reload()
})

test('a list remembers its settings, a cut file needs its own confirmation, and the undo lists the withdrawn again', async () => {
  const { page } = admin
  const rows = ['Nom;Prénom;Né le;Dossier;Pirogue', 'ZUMBA;Omar;14/03/1971;C-1;Teranga', 'WEFFA;Modou;15/04/1972;C-2;',
    'XITTO;Ibou;16/05/1973;C-3;', 'QANDE;Fatou;17/06/1974;C-4;']
  const choose = (lines) => page.getByLabel('Choisir le fichier')
    .setInputFiles({ name: 'fass.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) })
  await choose([...rows, 'ZOKKI;Lamine;18/07/1975;K-5;'].map((row, i) => `${row};${i ? `LY.${i}` : 'Xyz'}`))
  await page.getByLabel('Xyz').selectOption('person_id')
  await page.getByLabel('Identifiants', { exact: true }).fill('LY.[1-4]')
  await checkAs(page, 'Fass')
  await page.getByRole('cell').getByText('Omar ZUMBA').first().click()
  await page.getByRole('definition').getByText('Teranga').waitFor()
  await press(page, 'Écrire 4 fiches')
  await press(page, 'Choisir un autre fichier')

  await choose([`${rows[0]};Xyz`, `${rows[1]};LY.1`])
  await page.getByLabel('nouvelle édition de').selectOption('fass')
  await page.getByText(/^Base légale\s: Mandat 7/).waitFor()
  await accessible(page, 'edition-remembered')
  await shot(page, 'office-edition-remembered')
  await press(page, 'Vérifier, sans rien écrire')
  await press(page, 'Retirer 3 fiches')
  const dialog = page.getByRole('dialog')
  await dialog.getByText('3 des 4 personnes').waitFor()
  await dialog.getByRole('textbox').last().fill('édition de juin')
  await dialog.getByRole('button', { name: /^Retirer/ }).click()
  await dialog.locator('[aria-invalid=true]').fill('3')
  await shot(page, 'office-edition-many')
  await dialog.getByRole('button', { name: /^Retirer/ }).click()
  await dialog.waitFor({ state: 'hidden' })
  await page.getByRole('heading', { name: 'Import terminé' }).waitFor()

  const batch = await page.locator('code').innerText()
  await press(page, 'Choisir un autre fichier')
  await press(page, 'Annuler l’import d’un collègue')
  await dialog.getByLabel('Nom du lot').fill(batch)
  await dialog.getByLabel('Motif').fill('fichier tronqué')
  acceptCosts(page)
  await press(page, 'Annuler l’import')
  await page.getByText(/Fiches réinscrites\s: 3/).waitFor()
})

test('writing an edition ends the entries whose rows say so, and a file’s name is read like its title', async () => {
  const { page } = admin
  await page.reload()
  const choose = (name, rows) => page.getByLabel('Choisir le fichier')
    .setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(['Nom;Prénom;Né le;Dossier;Statut', ...rows].join('\n')) })
  const first = ['VUXAL;Awa;14/03/1961;J-1;', 'VEXIB;Birame;15/04/1962;J-2;', 'VOXUC;Coumba;16/05/1963;J-3;']
  await choose('victimes.csv', first)
  await checkAs(page, 'Joal')
  await page.getByText('D’après le nom du fichier').waitFor()
  await press(page, 'Inscrire ces 3 personnes')
  await press(page, 'Écrire 3 fiches')
  await press(page, 'Choisir un autre fichier')

  await choose('joal.csv', [`${first[0]}acquittée`, first[1], 'VAXOD;Demba;17/06/1964;J-4;'])
  await checkAs(page, 'Joal')
  await page.getByText('1 fiche sera retirée').waitFor()
  await shot(page, 'office-edition-stated')
  await press(page, 'Écrire 1 fiche')
  await page.getByText('fiche retirée').waitFor()
  await shot(page, 'office-edition-ended')
  const { items } = await world.cluster.vigie('entry', 'list', '--status', 'active')
  const listed = items.map((entry) => entry.names[0]?.full).filter((name) => / V.X..$/.test(name))
  assert.deepEqual(listed.sort(), ['Birame VEXIB', 'Coumba VOXUC', 'Demba VAXOD'])
})
