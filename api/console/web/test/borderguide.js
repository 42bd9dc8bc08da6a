// Each task of the officer's guide, which is the supervisor's too, is done twice in a row on the same two screens, without a reload.
import assert from 'node:assert/strict'
import { readFile, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { press, shot, sizes, visit } from './browser.js'
import { root } from './cluster.js'
import { drawPage } from './datapage.js'
import { findBanner, findRow, findStop } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { enter, seated, until, world } from './world.js'

const { cluster } = world
const seats = [await seated('awa'), await seated('binta', { role: 'supervisor', viewport: sizes.desktop, hasTouch: false })]
const [desk, office] = seats.map((seat) => seat.page)
const day = 86_400_000
const surnames = ['WEXOLAR', 'QUAZTREB', 'VZOTHER', 'KUVIPAT', 'JAXTRUPP', 'DRAZKOVEL', 'XERBAVIK', 'ZORBAKANE', 'PLUVODEK', 'GHOXIMUND']
const givenNames = ['Ottoline', 'Barnabas']
let listed = 0

const see = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor()
const seeHeading = (page, name) => page.getByRole('heading', { name }).first().waitFor()
const goOn = () => press(desk, 'Voyageur suivant')

/** Lists a person whom no other task has met. */
async function listPerson(change) {
  const [given, surname, year] = [givenNames[listed % 2], surnames[Math.floor(listed / 2)], 1950 + 2 * listed++]
  const name = `${given} ${surname}`
  await cluster.entry({ names: [{ kind: 'primary', full: name }], births: [{ date: `${year}-04-23` }], ...change })
  return { name, given, surname, year, number: `K4071${year}` }
}

const makePassport = ({ surname, given, number, year }) =>
  makeZone(`${surname}<<${given.toUpperCase()}`, number, { born: `${year % 100}0423` })

async function search({ name, year, number }) {
  await desk.getByLabel('Nom et prénoms').fill(name)
  for (const [label, value] of [['Jour', '23'], ['Mois', '04'], ['Année', String(year)], ['Numéro du document', number]]) {
    await desk.getByLabel(label, { exact: true }).fill(value)
  }
  await press(desk, 'Chercher')
}

async function giveVerdict(page, verdict) {
  await page.getByRole('button', { name: verdict }).click()
  await page.getByLabel('Entretien').check()
  await press(page, 'Enregistrer le verdict')
}

async function ruleOut(person) {
  await seeHeading(desk, person.name)
  await giveVerdict(desk, 'Autre personne')
  await see(desk, 'superviseur peut')
  await goOn()
}

/** Refers a person at the desk, and opens the stop at the second line. */
async function refer(person) {
  await search(person)
  await press(desk, 'Envoyer en deuxième ligne')
  await see(desk, 'Données du voyageur jointes')
  await findRow(office, person.name).click()
  await findStop(office).getByRole('row', { name: person.number }).waitFor()
}

/** Has the officer read the second line's answer, and call the next traveller. */
async function readOrder() {
  await press(desk, 'J’ai lu')
  await goOn()
}

/** The tasks, by their headings in the guide. Each gets the round, 0 or 1, and leaves the desk empty. */
const tasks = {
  async 'Sign in'() {
    await press(desk, 'Menu')
    await press(desk, 'Se déconnecter')
    await enter(desk, 'awa')
  },
  async 'Check a traveller'(round) {
    await search({ name: `${givenNames[round]} QUINTRELL`, year: 1999, number: `T9330447${round}` })
    await seeHeading(desk, 'Aucune piste')
    await scan(desk, `${makeZone(`VAMZOLI<<${givenNames[round].toUpperCase()}`, `U019438${round}`).join('\n')}\n`)
    await desk.locator('#searched').getByText(`VAMZOLI ${givenNames[round]}`).waitFor()
    await goOn()
  },
  async 'Without a reader'() {
    const person = await listPerson()
    const buffer = await drawPage(desk, makePassport(person))
    await desk.getByLabel('Ouvrir un fichier').setInputFiles({ name: 'page.jpg', mimeType: 'image/jpeg', buffer })
    await ruleOut(person)
  },
  async 'Read the answer'(round) {
    const person = await listPerson({ contact: `800 00 1${round}`, warnings: round ? [] : ['armed'] })
    await search(person)
    for (const text of ['Concorde', `800 00 1${round}`]) await see(desk, text)
    assert.equal(await desk.getByText('Peut être armé').count(), 1 - round)
    await ruleOut(person)
  },
  async 'Answer a question'(round) {
    const name = ['Fatou NDIAYE', 'Amadou DIOP'][round]
    await cluster.entry({ names: [{ kind: 'primary', full: name }], parents: { father: 'Gorgui', mother: 'Astou Badiane' } })
    await search({ name, year: 1990, number: `A044172${round}` })
    await press(desk, 'Saisir les parents')
    for (const [label, parent] of [['Nom du père', 'Ibrahima'], ['Nom de la mère', 'Coumba Senghor']]) {
      assert.equal(await desk.getByLabel(label).inputValue(), '')
      await desk.getByLabel(label).fill(parent)
    }
    await desk.getByLabel('Parents lus sur un document').check()
    await press(desk, 'Chercher')
    await seeHeading(desk, 'Aucune piste')
    await goOn()
  },
  async 'Record a verdict'() {
    const person = await listPerson({ action: 'refuse' })
    await visit(office, 'second')
    await refer(person)
    await giveVerdict(office, 'Même personne')
    await see(desk, 'À vous de comparer')
    await giveVerdict(desk, 'Même personne')
    await readOrder()
    await visit(desk, 'shift')
    await desk.locator('main li', { hasText: person.name }).getByRole('link', { name: /suite/ }).click()
    await press(desk, 'Noter le refus d’entrée')
    await press(desk, 'Noter cette suite')
    await findRow(office, person.name).getByText('Entrée refusée').waitFor()
    await visit(desk, 'search')
  },
  async 'Screen a manifest'() {
    const { given, surname, year, name } = await listPerson()
    const buffer = Buffer.from(`Nom;Prénom;Date de naissance\nXOBUS;Awa;17/05/1984\n${surname};${given};23/04/${year}`)
    await visit(desk, 'manifest')
    await desk.getByLabel('Choisir le fichier').setInputFiles({ name: 'bus.csv', mimeType: 'text/csv', buffer })
    await press(desk, 'Contrôler les voyageurs')
    await desk.getByRole('link', { name }).click()
    await giveVerdict(desk, 'Autre personne')
    await desk.locator('.taken').waitFor()
    await desk.getByRole('link', { name: 'Retour au manifeste' }).first().click()
    await press(desk, 'Autre manifeste')
    await visit(desk, 'search')
  },
  async 'Check a boat, vehicle or phone'(round) {
    const value = `+22170000123${round}`
    const { name } = await listPerson({ objects: [{ kind: 'phone', value }] })
    await visit(desk, 'objects')
    await desk.getByLabel('Type d’objet').selectOption('phone')
    await desk.getByLabel('Numéro de téléphone').fill(value)
    await press(desk, 'Chercher')
    await see(desk, name)
    await press(desk, 'Signaler ce passage')
    await see(desk, 'Le passage est noté')
    await desk.getByText('Contrôler son utilisateur').click()
    await seeHeading(desk, 'Voyageur')
  },
  async 'Work the second line'() {
    await refer(await listPerson({ action: 'arrest' }))
    await giveVerdict(office, 'Autre personne')
    await findBanner(office, 'Autre personne').waitFor()
    await readOrder()
  },
  async 'Hand a person over'(round) {
    const person = await listPerson({ action: 'arrest' })
    await search(person)
    await giveVerdict(desk, 'Même personne')
    await findRow(office, person.name).click()
    await findStop(office).getByRole('row', { name: person.number }).waitFor()
    await giveVerdict(office, 'Même personne')
    await office.evaluate(() => (globalThis.print = () => {}))
    await press(office, 'Remettre à une autorité')
    await office.getByLabel('Autorité destinataire').fill(`Parquet ${round}`)
    await press(office, 'Noter et imprimer')
    await office.locator('#printed', { hasText: person.number }).filter({ hasText: `Parquet ${round}` }).waitFor({ state: 'attached' })
    await seeHeading(desk, 'Remise à une autorité')
    await goOn()
  },
  async 'Clear an innocent traveller'() {
    const person = await listPerson()
    await refer(person)
    await giveVerdict(office, 'Autre personne')
    await press(office, 'Éviter un futur arrêt à tort')
    assert.equal(await office.getByLabel('Numéros de ses documents').inputValue(), person.number)
    await office.getByRole('textbox', { name: 'Raison' }).fill('homonyme vérifié par entretien')
    await press(office, 'Enregistrer')
    await see(office, '1 document connu')
    await readOrder()
    await search(person)
    await see(desk, 'écarté le')
    await goOn()
  },
  async 'The post is cut off'(round) {
    await cluster.ensureSecondNode()
    const person = await listPerson()
    await cluster.stop(1)
    await see(desk, 'Sans liaison depuis')
    await refer(person)
    await giveVerdict(office, 'Autre personne')
    await see(office, 'demande la liaison avec le centre')
    await shot(office, `guide-cut-off-${round}`)
    await readOrder()
    await cluster.run(1)
    await press(office, 'Éviter un futur arrêt à tort')
    await until(async () => !(await desk.getByText('Sans liaison depuis').count()), 'the desk is still cut off')
  },
  async 'The clock is in doubt'(round) {
    const [review_by, expires_at] = [5, 10].map((days) => new Date(Date.now() + days * day).toISOString())
    const person = await listPerson({ review_by, expires_at })
    if (!round) await restartAhead(30 * day)
    await search(person)
    for (const text of ['est douteuse', 'A peut-être expiré']) await see(desk, text)
    await ruleOut(person)
  },
}

/** Starts the desk's node again with a clock that is so many milliseconds ahead. The tests' build reads that from its own name. */
async function restartAhead(ahead) {
  const { binary } = cluster
  await cluster.stop(0)
  cluster.binary = join(cluster.dir, `vigie@${ahead / 1000}`)
  await symlink(binary, cluster.binary)
  await cluster.run(0, () => {})
  cluster.binary = binary
}

test('the guide has no other task', async () => {
  const guide = await readFile(join(root, 'docs/guide/officer.md'), 'utf8')
  assert.deepEqual(Object.keys(tasks), [...guide.matchAll(/^##+ (.+)/gm)].map(([, heading]) => heading))
})

// A task that fails leaves the screens in no known state, so the first failure ends the test.
test('each task is done twice in a row', async () => {
  for (const [heading, task] of Object.entries(tasks)) {
    for (const round of [0, 1]) {
      await task(round).catch(async (cause) => {
        const [atDesk, atOffice] = await Promise.all([desk, office].map((page) => page.locator('#app').innerText()))
        throw new Error(`${heading}, round ${round + 1}\nThe desk: ${atDesk}\nThe second line: ${atOffice}`, { cause })
      })
      assert.equal(await desk.getByLabel('Nom et prénoms').inputValue(), '', heading)
    }
  }
  assert.deepEqual(seats.flatMap((seat) => seat.wrong), [])
})
