// Lists that the node reads for the console: its questions, photos, rejected rows and other services' lists.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { fits, press, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { admin, pictures } from './officeseat.js'
import { world } from './world.js'

const check = (page) => press(page, 'Vérifier, sans rien écrire')
const makeFile = (name, content) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) })
const chooseFile = (page, name, content) => page.getByLabel('Choisir le fichier').setInputFiles(makeFile(name, content))

const openImport = () => admin('Imports')

async function fillCase(page) {
  await page.getByLabel('Consigne', { exact: true }).selectOption('locate')
  await page.getByLabel('Infraction', { exact: true }).fill('Trafic de migrants')
  await page.getByLabel('Base légale', { exact: true }).fill('Mandat 7/2026')
}

async function findEntry(name) {
  const found = (await world.cluster.vigie('entry', 'list')).items.find((entry) => entry.names[0]?.full === name)
  assert.ok(found, `${name} is not stored`)
  return world.cluster.vigie('entry', 'get', found.id)
}

async function takePictures(page, name) {
  await pictures(page, name)
  await fits(page, name)
  await page.setViewportSize(sizes.phone)
  await shot(page, `office-${name}-phone`, { fullPage: true })
  await page.setViewportSize(sizes.desktop)
}

/** Makes an OpenDocument workbook of sheets, each a list of rows whose cells are separated by semicolons. */
function makeWorkbook(sheets) {
  const makeCell = (text) => `<table:table-cell office:value-type="string"><text:p>${text}</text:p></table:table-cell>`
  const makeRow = (row) => `<table:table-row>${row.split(';').map(makeCell).join('')}</table:table-row>`
  const tables = Object.entries(sheets)
    .map(([name, rows]) => `<table:table table:name="${name}">${rows.map(makeRow).join('')}</table:table>`)
  const spaces = ['office', 'table', 'text'].map((name) => `xmlns:${name}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`)
  return zipSync({
    mimetype: [strToU8('application/vnd.oasis.opendocument.spreadsheet'), { level: 0 }],
    'content.xml': strToU8(`<office:document-content ${spaces.join(' ')}><office:body><office:spreadsheet>${tables.join('')}` +
      '</office:spreadsheet></office:body></office:document-content>'),
  })
}

test('a list is imported by answering the node’s questions, and its rejected rows come back', async () => {
  await world.cluster.entry({
    names: [{ kind: 'primary', full: 'Yoro Xidel' }], documents: [{ type: 'passport', number: 'A07700441' }], case_reference: 'Q-4',
  })
  const { page, context, wrong } = await openImport()
  await chooseFile(page, 'empty.csv', '\n')
  await page.getByText('Ce fichier est vide.').waitFor()
  await chooseFile(page, 'wanted.csv', [
    'Wanted persons', '', 'Surname,Given names,Date of birth,Nationality,Passport,Photo,Case reference,Street tag,Shoe size',
    'XANDAW,Ebrima,03/04/1984,NIG,n° A07700112,C:\\photos\\EBRIMA.jpg,Q-1,Long Ebou,43',
    'XOLLEY,Fatou,05/06/1990,Gambian,A07700223,screen;tiny,Q-2,,38',
    'XANNEH,Lamin,07/08/2064,Gambian,A07700334,,Q-3,,41',
    'XIDEL,Demba,01/02/1979,Gambian,A07700441,,Q-4,,44',
  ].join('\n'))
  assert.equal(await page.getByLabel(/Shoe size/).inputValue(), 'kept')
  await check(page)
  await page.getByText('Il y a des champs à corriger.').waitFor()
  for (const label of ['Consigne', 'Dans ce fichier, 03/04/1984 est']) {
    assert.equal(await page.getByLabel(label, { exact: true }).getAttribute('aria-invalid'), 'true', label)
  }
  await fillCase(page)
  await page.getByLabel('Dans ce fichier').selectOption('month_first')
  await page.getByLabel(/Street tag/).selectOption('alias')
  await page.getByLabel(/Shoe size/).selectOption('unused')
  await page.getByText(/n’est pas importée.*Shoe size/).waitFor()
  const blank = await page.screenshot({ type: 'jpeg', clip: { x: 0, y: 0, width: 400, height: 400 } })
  const tiny = await page.screenshot({ type: 'jpeg', clip: { x: 0, y: 0, width: 8, height: 8 } })
  const zip = zipSync({ 'photos/ebrima.jpg': await readFile(portraits[3]), 'photos/screen.jpg': blank, 'photos/tiny.jpg': tiny })
  await page.getByLabel('Choisir des photos ou un zip').setInputFiles(makeFile('photos.zip', zip))
  await page.getByText('faute de photo').waitFor({ state: 'detached' })
  await page.getByLabel(/NIG.*signifie/).selectOption('NER')
  await takePictures(page, 'import-questions')
  await check(page)
  await page.getByText('2 lignes sont bonnes').waitFor()
  await page.getByRole('row', { name: /^5 Photo à remplacer photos\/tiny.jpg .*petite/ }).waitFor()
  await page.getByText('ne retrouve personne').waitFor({ state: 'attached' })
  await page.getByRole('row', { name: /^6 À corriger Date of birth Cette naissance est dans le futur/ }).waitFor()
  await takePictures(page, 'import-findings')

  const download = page.waitForEvent('download')
  await press(page, 'Télécharger les lignes à corriger')
  const rejected = Object.values(unzipSync(await readFile(await (await download).path()))).map((part) => strFromU8(part)).join()
  for (const text of ['XANNEH', 'dans le futur', 'XIDEL', 'Une autre fiche a déjà ce document']) assert.ok(rejected.includes(text), text)
  assert.doesNotMatch(rejected, /XANDAW|XOLLEY/)

  await press(page, 'Écrire 2 fiches')
  await page.getByText('2 lignes écrites').waitFor()
  await page.getByText('1 photo refusée').waitFor()
  const { names, births, nationalities, documents, faces } = await findEntry('Ebrima XANDAW')
  assert.deepEqual([names[1].full, births, nationalities], ['Long Ebou', [{ date: '1984-03-04' }], ['NER']])
  assert.deepEqual([documents[0].number, faces.length], ['A07700112', 1])
  assert.deepEqual((await findEntry('Fatou XOLLEY')).faces.map((face) => face.model), ['picture_only'])
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the second sheet of a workbook does not overwrite the documents of the first', async () => {
  const { page, context, wrong } = await openImport()
  await page.getByRole('tab', { name: 'Documents' }).click()
  await page.getByRole('heading', { name: 'Importer des documents signalés' }).waitFor()
  const workbook = makeWorkbook({ Mars: ['N° Passeport;État', 'A07711001;volé'], Avril: ['N° Passeport;État', 'A07711002;perdu'] })
  for (const sheet of ['Mars', 'Avril']) {
    await chooseFile(page, 'vols.ods', workbook)
    await page.getByLabel('Feuille à lire').selectOption(sheet)
    await page.getByRole('listitem').filter({ hasText: /N° Passeport\s+A0771100/ }).waitFor()
    await page.getByLabel('Référence du signalement', { exact: true }).fill('PV 9/2026')
    await page.getByLabel('Pays émetteur', { exact: true }).fill('Atlantide')
    await check(page)
    await page.locator('.field', { has: page.getByLabel('Pays émetteur', { exact: true }) }).getByText('Pays inconnu').waitFor()
    await page.getByLabel('Pays émetteur', { exact: true }).fill('Sénégal')
    await check(page)
    await page.getByRole('row', { name: /^2 Ajout.*Sénégal/ }).getByText(/^A0771100\d$/).waitFor()
    await press(page, 'Écrire 1 document')
    await press(page, 'Choisir un autre fichier')
  }
  await page.getByRole('navigation').getByRole('link', { name: 'Documents' }).click()
  await page.getByRole('row', { name: /A07711001.*Sénégal.*Volé/ }).waitFor()
  await page.getByRole('row', { name: /A07711002.*Sénégal.*Perdu/ }).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a newer list of another service updates its persons, and names those who are gone', async () => {
  const { page, context, wrong } = await openImport()
  async function checkList(persons) {
    const entities = persons
      .map(([id, name, born]) => ({ id, schema: 'Person', datasets: ['sea'], properties: { name: [name], birthDate: [born] } }))
    await chooseFile(page, 'entities.ftm.json', entities.map((entity) => JSON.stringify(entity)).join('\n'))
    await page.getByLabel('Identifiants', { exact: true }).fill('boat-*')
    await press(page, 'Continuer')
    await fillCase(page)
    await check(page)
  }
  await checkList([['boat-1', 'Salem Xarabi', '1971'], ['boat-2', 'Nuri Xawad', '1972'], ['bank-1', 'Omar Xeddin', '1973']])
  await page.getByText('1 personne non choisie').waitFor()
  await press(page, 'Écrire 2 fiches')
  await press(page, 'Choisir un autre fichier')
  const first = await findEntry('Salem Xarabi')
  await checkList([['boat-1', 'Salem Xarabi', '1975']])
  await press(page, 'Écrire 1 fiche')
  await page.getByText('1 ligne écrite').waitFor()
  const { births, status, source } = await world.cluster.vigie('entry', 'get', first.id)
  assert.deepEqual([births, status, source], [[{ date: '1975' }], 'draft', { format: 'ftm', list: 'sea', id: 'boat-1' }])
  await page.getByRole('link', { name: 'Nuri Xawad' }).click()
  await page.getByRole('heading', { name: 'Nuri Xawad' }).waitFor()
  await page.getByRole('tab', { name: 'Mandat' }).click()
  await page.getByText(/Importée de FollowTheMoney.*sea, boat-2/).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a doubt is answered with one tap, and the next edition updates and withdraws', async () => {
  const { page, context, wrong } = await openImport()
  const makeList = (...rows) => ['Nom;Prénom;Né le;Dossier;Qualité', 'XEDA;Ali;14/03/1980;E-1;Convoyeur', ...rows].join('\n')
  await chooseFile(page, 'mai.csv',
    makeList('XEDI;Omar;15/04/1981;E-2;Passeur', 'XEDO;Ibou;1982;E-3;Cuisinier', 'XEDU;Awa;1999;E-4;Victime'))
  await page.getByLabel('nommez une nouvelle liste').fill('Joal')
  await fillCase(page)
  await check(page)
  await page.getByLabel(/Cuisinier.*signifie/).waitFor()
  await check(page)
  await page.getByText('1 ligne en attente').waitFor()
  await page.getByRole('row', { name: /^5 Écartée 1999/ }).waitFor()
  await takePictures(page, 'import-plan')
  await press(page, 'Lire les lignes')
  await page.getByText('XEDO | Ibou | 1982').waitFor()
  await page.getByRole('group', { name: /^Cuisinier\s:\s1\sligne$/ }).getByRole('button', { name: 'Inscrire cette personne' }).click()
  await press(page, 'Écrire 3 fiches')
  await press(page, 'Choisir un autre fichier')
  const [corrected, gone] = [await findEntry('Omar XEDI'), await findEntry('Ibou XEDO')]

  await chooseFile(page, 'juin.csv', makeList('XEDI;Omar;15/04/1983;E-2;Passeur'))
  await page.getByText(/^Base légale\s: Mandat/).waitFor()
  await check(page)
  await page.getByRole('row', { name: /Omar XEDI/ }).locator('ins', { hasText: '1983' }).waitFor()
  await press(page, 'Écrire 1 fiche')
  await press(page, 'Retirer 1 fiche')
  await page.getByRole('dialog').getByRole('textbox').fill('édition de juin')
  await page.getByRole('dialog').getByRole('button', { name: /^Retirer/ }).click()
  await page.getByText('fiche retirée').waitFor()
  assert.deepEqual((await world.cluster.vigie('entry', 'get', corrected.id)).births, [{ date: '1983-04-15' }])
  assert.equal((await world.cluster.vigie('entry', 'get', gone.id)).status, 'withdrawn')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('the answers about a column do what they say', async () => {
  const { page, context, wrong } = await openImport()
  const year = new Date().getUTCFullYear()
  async function checkList(header, rows) {
    await chooseFile(page, 'colonnes.csv', [`Nom;Prénom;Né le;Dossier;${header}`, ...rows].join('\n'))
    await page.getByRole('listitem').filter({ hasText: header }).getByText(rows[0].split(';')[4]).waitFor()
    await fillCase(page)
    await page.getByLabel('Fin', { exact: true }).fill(`20/06/${year + 3}`)
    await check(page)
    await page.getByRole('heading', { name: '1 question' }).waitFor()
    assert.equal(await page.getByRole('button', { name: /^Écarter/ }).count(), 0)
  }
  async function write(label, name) {
    await press(page, label)
    await press(page, 'Choisir un autre fichier')
    return findEntry(name)
  }

  const rows = Array.from({ length: 40 }, (_, i) => `XFIN;Modou;14/03/${1950 + i};F-${i};27/12/${year + 1}`)
  await checkList('Date d\'expiration', rows)
  await takePictures(page, 'import-end')
  await press(page, 'Utiliser cette colonne')
  await page.getByRole('row', { name: new RegExp(`^41 Ajout.*27/12/${year + 1}$`) }).waitFor()
  assert.ok((await page.evaluate(() => document.documentElement.scrollHeight)) < 2 * 768)
  await press(page, 'Revenir aux colonnes')
  assert.equal(await page.getByLabel(/Date d'expiration/).inputValue(), 'expires_at')
  await check(page)
  assert.match((await write('Écrire 40 fiches', 'Modou XFIN')).expires_at, new RegExp(`^${year + 1}-12-27`))

  await checkList('Date d\'expiration', [`XGARDE;Ibou;15/04/1981;G-1;27/12/${year + 1}`])
  await press(page, `Garder le 20/06/${year + 3}`)
  await page.getByText(/gardées parmi les faits.*Date d'expiration/).waitFor()
  const kept = await write('Écrire 1 fiche', 'Ibou XGARDE')
  assert.match(kept.expires_at, new RegExp(`^${year + 3}-06-20`))
  assert.ok(kept.facts.includes(`27/12/${year + 1}`))

  await checkList('Xyz', ['XLIVRET;Omar;16/05/1982;H-1;A07722001', 'XCARNET;Awa;17/06/1983;H-2;A07722002', 'XVISA;Ali;1984;H-3;A07722003'])
  await page.getByRole('button', { name: /^Lire comme.*Passeport/ }).click()
  assert.equal((await write('Écrire 3 fiches', 'Omar XLIVRET')).documents[0].number, 'A07722001')
  assert.deepEqual(wrong, [])
  await context.close()
})
