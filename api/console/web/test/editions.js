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

async function checkEdition(page, status, source) {
  const rows = ['Nom;Prénom;Né le;Dossier;Statut', 'XEDA;Ali;14/03/1980;E-1;recherché', `QWYXLOR;Barnabus;15/04/1981;E-2;${status}`]
  const file = { name: 'liste.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) }
  await page.getByLabel('Choisir le fichier').setInputFiles(file)
  await (source ? checkAs(page, source) : checkKnown(page))
}

/** Checks a file whose list the node recognises. */
async function checkKnown(page) {
  await page.getByText(/^Reconnue/).waitFor()
  await press(page, 'Vérifier, sans rien écrire')
}

async function checkAs(page, source) {
  await page.getByLabel('nommez une nouvelle liste').fill(source)
  await page.getByLabel('Consigne', { exact: true }).selectOption('arrest')
  await page.getByLabel('Infraction', { exact: true }).fill('Trafic de migrants')
  await page.getByLabel('Base légale', { exact: true }).fill('Mandat 7/2026')
  await press(page, 'Vérifier, sans rien écrire')
}

test('an edition shows who is held, passes the kind on, and asks before it lists the person again', async () => {
  const { page, wrong } = admin
  await page.goto(page.url().replace(/(#.*)?$/, '#/imports'))
  await checkEdition(page, 'recherché', 'Kayar')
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
  await page.getByLabel('édition de la liste').selectOption({ label: 'kayar' })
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
  await page.getByText(/^Base légale\s: Mandat 7/).waitFor()
  await accessible(page, 'edition-remembered')
  await shot(page, 'office-edition-remembered')
  await press(page, 'Vérifier, sans rien écrire')
  await press(page, 'Enregistrer cette édition')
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

  await press(page, 'Défaire cet import')
  await dialog.getByText('Le faire défaire par un collègue').click()
  const batch = await dialog.locator('code').innerText()
  await press(page, 'Annuler')
  await press(page, 'Choisir un autre fichier')
  await press(page, 'Défaire l’import d’un collègue')
  await dialog.getByLabel('Code de l’import').fill(batch)
  await dialog.getByLabel('Motif').fill('fichier tronqué')
  acceptCosts(page)
  await press(page, 'Défaire l’import')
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
  await checkKnown(page)
  await page.getByText('1 fiche sera retirée').waitFor()
  await shot(page, 'office-edition-stated')
  await press(page, 'Écrire 1 fiche')
  await page.getByText('fiche retirée').waitFor()
  await shot(page, 'office-edition-ended')
  const { items } = await world.cluster.vigie('entry', 'list', '--status', 'active')
  const listed = items.map((entry) => entry.names[0]?.full).filter((name) => / V.X..$/.test(name))
  assert.deepEqual(listed.sort(), ['Birame VEXIB', 'Coumba VOXUC', 'Demba VAXOD'])
})

test('three months with every default leave a task that names who has left, also on another computer', async () => {
  const { page } = admin
  await page.goto(page.url().replace(/(#.*)?$/, '#/imports'))
  await page.reload()
  const rows = ['NUXAL;Awa;14/03/1951;T-1;', 'NEXIB;Birame;15/04/1952;T-2;', 'NOXUC;Coumba;16/05/1953;T-3;', 'NAXOD;Demba;17/06/1954;T-4;',
    'NIXEF;Elhadj;18/07/1955;T-5;Armé et dangereux', 'NYXAG;Fodé;19/08/1956;T-6;']
  const choose = (name, lines) => page.getByLabel('Choisir le fichier')
    .setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(['Nom;Prénom;Né le;Dossier;Observations', ...lines].join('\n')) })
  async function look(on, name) {
    await accessible(on, name)
    await shot(on, `office-${name}`, { fullPage: true })
    await on.setViewportSize(sizes.phone)
    await shot(on, `office-${name}-phone`, { fullPage: true })
    await on.setViewportSize(sizes.desktop)
  }
  await choose('Podor janvier.csv', rows.slice(0, 4))
  await checkAs(page, '')
  await press(page, 'Écrire 4 fiches')
  await page.getByRole('heading', { name: 'Import terminé' }).waitFor()
  await press(page, 'Défaire cet import')
  await page.getByLabel('Motif').fill('Mauvaise liste')
  acceptCosts(page)
  await press(page, 'Défaire l’import')
  await press(page, 'Choisir un autre fichier')
  await choose('Podor janvier.csv', rows.slice(0, 4))
  await checkAs(page, '')
  await press(page, 'Écrire 4 fiches')
  await press(page, 'Choisir un autre fichier')

  rows[2] = rows[2].replace('1953', '1963')
  await choose('février.csv', rows.slice(1, 5))
  await page.getByText(/^Reconnue/).waitFor()
  await look(page, 'edition-recognised')
  await checkKnown(page)
  await page.getByRole('row', { name: /Coumba NOXUC.*1953.*1963/ }).waitFor()
  await page.getByRole('row', { name: /^5 Ajout.*Armé.*Interpeller/ }).waitFor()
  await look(page, 'edition-plan')
  await press(page, 'Écrire 2 fiches')
  await page.getByRole('heading', { name: /il reste à décider/ }).waitFor()
  await press(page, 'Choisir un autre fichier')
  await choose('mars.csv', [...rows.slice(2), 'NZORO;Gora;31/02/1957;T-7;'])
  await checkKnown(page)
  await page.getByRole('row', { name: /À corriger.*Gora NZORO/ }).waitFor()
  await press(page, 'Écrire 1 fiche')
  await page.getByText('Une tâche le rappelle').waitFor()
  await look(page, 'edition-written')

  const { page: other } = await seated('edition.greffe', { role: 'keeper', viewport: sizes.desktop })
  await other.getByRole('navigation').getByRole('link', { name: /^Aujourd/ }).click()
  await other.getByRole('link', { name: /encore recherchées\s: 2\s; lignes à décider\s: 1/ }).click()
  await other.getByRole('link', { name: /Awa NUXAL/ }).waitFor()
  await look(other, 'edition-unfinished')
  await press(other, 'Retirer 2 fiches')
  await other.getByRole('dialog').getByRole('textbox').fill('édition de mars')
  await other.getByRole('dialog').getByRole('button', { name: /^Retirer/ }).click()
  await other.getByRole('link', { name: /Awa NUXAL/ }).waitFor({ state: 'detached' })
  await press(other, 'Renoncer à ces lignes')
  await other.getByRole('dialog').getByRole('button', { name: /^Renoncer/ }).click()
  await other.getByText(/mars.csv/).waitFor({ state: 'detached' })
  const { items } = await world.cluster.vigie('entry', 'list', '--status', 'active')
  const listed = items.map((entry) => entry.names[0]?.full).filter((name) => / N....$/.test(name))
  assert.deepEqual(listed.sort(), ['Coumba NOXUC', 'Demba NAXOD', 'Elhadj NIXEF', 'Fodé NYXAG'])
})
