// A crossing finishes its cases without a link, across power cuts and changes of shift.
import assert from 'node:assert/strict'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { after, afterEach, test } from 'node:test'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { Cluster, portraits } from './cluster.js'
import { openLink } from './link.js'
import { another, chooseInMenu, findRow, findStop, same } from './stop.js'
import { enter, fr, held, seated, until, wanted, wantedEntry, world } from './world.js'

const home = world.cluster
const phone = { viewport: { width: 360, height: 640 } }
const desktop = { viewport: sizes.desktop, hasTouch: false }

async function listPerson(name, portrait, action = 'arrest') {
  const { id } = await home.entry({ action, names: [{ kind: 'primary', full: name }], contact: 'Permanence, 800 00 17' }, portrait)
  return { id, name, portrait }
}

const atEdge = await listPerson('Philomena Drazkovel', portraits[3])
const atVoter = { id: wantedEntry.id, name: wanted, portrait: portraits[2] }
const disputed = await listPerson('Ottoline Xerbavik', undefined, 'locate')
await home.card()
const link = await openLink(home.nodes[0].partners)
const post = await Cluster.joinAsPost(home, 'kidira', link.address)
after(() => post.close())
// A post is cut off until its first list has come, and a page that opens before then says so until it next asks.
await until(async () => (await post.vigie('status')).stamp.connected, 'the post does not reach its home')

const seats = []
afterEach(async () => {
  const used = seats.splice(0)
  for (const { context } of used) await context.close()
  assert.deepEqual(used.flatMap((seat) => seat.wrong), [])
})

async function openSeat(login, options) {
  seats.push(await seated(login, options))
  return seats.at(-1).page
}

const openScreen = (page, at) => page.evaluate((at) => (location.hash = `#/${at}`), at)
const findPerson = (page, person) => findRow(page, person.name)
const findNotice = (page, hasText) => page.locator('.referral-notice', { hasText })
const readJSON = (page, path) => page.evaluate(async (path) => (await fetch(path)).json(), path)
const listRecords = async (page, person) => (await readJSON(page, `/v1/adjudications?entry_id=${person.id}`)).items
const waitForPhotos = (page, n) =>
  page.waitForFunction((n) => [...document.querySelectorAll('.pair img')].filter((i) => i.naturalWidth > 0).length === n, n)

async function inspect(page, name, options) {
  await shot(page, `cutoff-${name}`, options)
  await accessible(page, name)
  await fits(page, name)
}

async function giveVerdict(page, name) {
  await page.getByRole('button', { name }).click()
  await page.getByLabel('Entretien').check()
  await press(page, 'Enregistrer le verdict')
}

async function searchName(page, person) {
  await page.getByLabel('Nom et prénoms').fill(person.name)
  await press(page, fr.search)
  await page.getByRole('heading', { name: fr.lead }).waitFor()
}

async function referLead(page) {
  await press(page, 'Envoyer en deuxième ligne')
  await page.getByText('Données du voyageur jointes').waitFor()
}

async function askToLeave(page) {
  await press(page, 'Menu')
  await press(page, 'Se déconnecter')
}

/** Seats a crossing's officer and supervisor. The officer of the next shift has chosen a password before. */
async function staffCrossing(at, name) {
  const desk = await openSeat(`${name}.soir`, { at, ...phone })
  await askToLeave(desk)
  await enter(desk, `${name}.matin`, fr, 'officer', at)
  const office = await openSeat(`${name}.chef`, { at, role: 'supervisor', ...desktop })
  return { at, name, desk, office }
}

/** Takes a face from its lead to the printed page at a crossing whose link is down. */
async function finishCaseAlone({ at, name, desk, office }, person) {
  await desk.getByText('Sans liaison depuis').waitFor()
  await desk.setInputFiles('input[type=file]', person.portrait)
  await press(desk, fr.search)
  await desk.getByRole('heading', { name: fr.lead }).waitFor()
  await waitForPhotos(desk, 2)
  await referLead(desk)
  await desk.getByText('seule la deuxième ligne de ce poste').waitFor()
  await inspect(desk, `${name}-1-referred`)
  await askToLeave(desk)
  await desk.getByText('Vos collègues du poste prendront la suite').waitFor()
  await shot(desk, `cutoff-${name}-2-leaving`)
  await press(desk.getByRole('dialog'), 'Se déconnecter')
  await desk.getByRole('heading', { name: fr.title }).waitFor()

  await openScreen(office, 'today')
  await office.getByRole('link', { name: person.name }).waitFor()
  await shot(office, `cutoff-${name}-3-today`)
  await at.stop(0, 'SIGKILL')
  await at.run(0)
  await enter(desk, `${name}.soir`, fr, 'officer', at)
  await office.getByRole('link', { name: person.name }).click()
  await office.getByText('décidez ici').waitFor()
  await office.locator('.record', { hasText: /téléphone ou par radio[^]*Pas encore transmis/ }).waitFor()
  await waitForPhotos(office, 2)
  await giveVerdict(office, same)

  const request = findNotice(desk, /collègue[^]*À vous de comparer/)
  await request.waitFor()
  await shot(desk, `cutoff-${name}-4-request`)
  await request.getByRole('link', { name: 'Comparer' }).click()
  await waitForPhotos(desk, 2)
  await giveVerdict(desk, same)
  await desk.locator('.decision', { hasText: /Interpeller[^]*téléphone ou par radio/ }).waitFor()
  assert.equal(await desk.evaluate(() => scrollY), 0, 'the order and its notice are in view')
  await inspect(desk, `${name}-5-hit`)

  await press(office, 'Noter l’interpellation')
  await press(office, 'Noter cette suite')
  await office.getByRole('heading', { name: 'Suite donnée' }).waitFor()
  await inspect(office, `${name}-6-record`, { fullPage: true })
  await office.evaluate(() => {
    window.print = () => (globalThis.hasPrinted = true)
  })
  await chooseInMenu(office, 'Imprimer la remise')
  await office.getByLabel('Autorité destinataire').fill('Parquet de Tambacounda')
  await press(office, 'Imprimer la remise')
  await office.waitForFunction(() => globalThis.hasPrinted)
  const printed = await office.locator('#printed main').textContent()
  for (const part of [person.name, `${name}.matin`, `${name}.soir`, `${name}.chef`, 'radio']) assert.ok(printed.includes(part), part)
  assert.equal(await office.locator('#printed img').count(), 2)
}

/** Checks that the home has the whole case once, and that its file for a court verifies. */
async function checkAtHome({ office }, person) {
  await until(async () => !(await office.getByText('Pas encore transmis au centre').count()), 'the post still shows the case as unsent')
  const admin = await openSeat('fatou.admin', { role: 'administrator', ...desktop })
  const records = await listRecords(admin, person)
  assert.deepEqual(records.map((a) => [a.status, a.steps.length, a.follow_ups.length, a.unsent]), [['confirmed', 3, 1, undefined]])
  await openScreen(admin, `log/dossier/${records[0].id}`)
  await admin.getByLabel('Destinataire').fill('Tribunal de Dakar')
  await admin.getByLabel('Motif').fill('réquisition 112/2026')
  const [download] = await Promise.all([admin.waitForEvent('download'), press(admin, 'Écrire le dossier')])
  const file = join(home.dir, `${person.id}.zip`)
  await download.saveAs(file)
  await home.vigie('audit', 'verify', file)
}

test('the home appoints an edge post’s supervisor, disables an account there, and hears of its incident', async () => {
  const desk = await openSeat('kidira.parti', { at: post, ...phone })
  const office = await openSeat('kidira.chef', { at: post, role: 'supervisor', ...desktop })
  const keeper = await openSeat('kidira.admin', { at: post, role: 'administrator' })
  const data = { title: 'Tablette perdue', text: 'pendant la nuit', known_at: new Date().toISOString() }
  await keeper.request.post(`${post.url()}/v1/incidents`, { data, headers: { Origin: post.url() }, failOnStatusCode: true })
  await keeper.close()
  await searchName(desk, disputed)
  await referLead(desk)
  await desk.getByText('La décision s’affichera ici').waitFor()
  assert.doesNotMatch(await desk.locator('body').innerText(), /coupé|Gardé à ce poste/i)
  await openScreen(office, 'today')
  await office.getByText('Personne ne peut décider à ce poste').waitFor()
  await office.getByRole('link', { name: disputed.name }).click()
  await office.getByText('ne vous a pas désigné').waitFor()
  assert.equal(await office.getByRole('button', { name: same }).count(), 0)

  const admin = await openSeat('fatou.admin', { role: 'administrator', ...desktop })
  await until(async () => JSON.stringify(await readJSON(admin, '/v1/edge-posts')).includes('kidira.chef'), 'no account is reported')
  await openScreen(admin, 'today')
  await admin.getByRole('link', { name: 'Personne ne peut décider à kidira' }).click()
  const warning = admin.getByText('Personne ne peut décider à kidira')
  await warning.waitFor()
  await admin.getByRole('tab', { name: 'Comptes' }).click()
  await inspect(admin, 'accounts', { fullPage: true })
  for (const name of ['Décide comme superviseur, kidira.chef', 'Désactiver, kidira.parti']) {
    await admin.getByRole('checkbox', { name }).click()
    await admin.getByRole('checkbox', { name, checked: true }).waitFor()
  }
  await admin.getByRole('tab', { name: 'Aperçu' }).click()
  await warning.waitFor({ state: 'detached' })
  await desk.getByRole('heading', { name: fr.title }).waitFor()
  await office.getByRole('button', { name: same }).waitFor()
  assert.doesNotMatch(await office.locator('body').innerText(), /coupé/i)
  await until(async () => (await readJSON(admin, '/v1/incidents')).items.length, 'the incident does not arrive')
  await openScreen(admin, 'cases')
  await admin.getByRole('row', { name: /Tablette perdue.*Signalé par le poste kidira/ }).waitFor()
})

test('the accounts page names the post that has not heard of a dismissal', async () => {
  await home.vigie('user', 'add', 'kidira.agent', '--post', 'kidira')
  const admin = await openSeat('fatou.admin', { role: 'administrator', ...desktop })
  const hasHeard = async () => !(await readJSON(admin, '/v1/users')).items.find((u) => u.login === 'kidira.agent').post_warnings
  await until(hasHeard, 'the account does not reach its post')
  await openScreen(admin, 'accounts')
  await admin.getByRole('row', { name: /kidira.agent.*se connecte à kidira/ }).waitFor()
  link.cut()
  try {
    await press(admin, 'Modifier le compte kidira.agent')
    await admin.getByLabel('Bloquer ce compte').check()
    await press(admin, 'Enregistrer')
    await admin.getByRole('status').filter({ hasText: 'kidira n’est pas encore informé' }).waitFor()
    await inspect(admin, 'dismissal')
  } finally {
    link.mend()
  }
  await until(hasHeard, 'the dismissal does not reach the post')
})

test('an edge post goes from a face to the printed page without its link', async () => {
  const crossing = await staffCrossing(post, 'kidira')
  await openScreen(crossing.office, 'nodes')
  await crossing.office.getByText(/Superviseurs désignés par le centre\s: 1/).waitFor()
  await crossing.office.getByText(/Photos de la liste gardées ici\s: 4/).waitFor()
  await shot(crossing.office, 'cutoff-status')
  link.cut()
  await finishCaseAlone(crossing, atEdge).finally(link.mend)
  await checkAtHome(crossing, atEdge)
})

test('a decision that met a changed alert reaches the queue, Today and the officer as a conflict', async () => {
  const desk = await openSeat('kidira.nuit', { at: post, ...phone })
  await openScreen(desk, 'shift')
  await desk.locator('main li', { hasText: disputed.name }).waitFor()
  await openScreen(desk, 'search')
  const office = await openSeat('kidira.chef', { at: post, role: 'supervisor', ...desktop })
  await openScreen(office, 'second')
  await findPerson(office, disputed).click()
  link.cut()
  await home.vigie('entry', 'edit', disputed.id, '--set', 'action=inquiry_check')
  await giveVerdict(office, same)
  await press(findNotice(desk, disputed.name), 'J’ai lu')
  link.mend()
  await findNotice(desk, 'a changé avant que la décision').waitFor()
  await inspect(desk, 'conflict-band')
  await office.locator('a.entry[data-group=conflict]', { hasText: 'la fiche avait changé' }).waitFor()
  await findStop(office).getByText('a changé avant que la décision').waitFor()
  await shot(office, 'cutoff-conflict-queue')
  await openScreen(office, 'today')
  await office.getByRole('link', { name: 'la fiche avait changé' }).waitFor()
})

test('a post whose audit log was damaged tells its supervisor what may be lost', async () => {
  await post.stop(0)
  await rm(join(post.dir, post.nodes[0].name, 'data/audit/head'))
  await post.run(0)
  const page = await openSeat('damage.chief', { role: 'supervisor', at: post, ...phone })
  await openScreen(page, 'second')
  await page.getByRole('alert').getByText('Un avis ou une mesure a pu être perdu').waitFor()
  await inspect(page, 'loss')
})

test('a referral that could not leave is offered to the next shift, and a colleague follows the same traveller', async () => {
  const person = await listPerson('Leopoldina Qwarzimbe')
  const desk = await openSeat('awa', phone)
  const otherDesk = await openSeat('coumba', phone)
  await searchName(desk, person)
  await desk.route('**/v1/adjudications', (route) => route.abort())
  await press(desk, 'Envoyer en deuxième ligne')
  await askToLeave(desk)
  await desk.getByRole('dialog').getByText('il pourra envoyer les pistes').waitFor()
  await press(desk.getByRole('dialog'), 'Se déconnecter')
  await press(desk, 'Se connecter avec un autre compte')
  await enter(desk, 'demba')
  await desk.getByText('Piste de awa').waitFor()
  await desk.reload()
  await desk.getByText('Piste de awa').waitFor()
  await desk.unroute('**/v1/adjudications')
  await inspect(desk, 'stranded')
  await press(desk, 'L’envoyer maintenant')
  await desk.getByText('Envoyée, sans la photo').waitFor()
  await press(desk, 'J’ai lu')
  assert.doesNotMatch(await desk.evaluate(() => Object.keys(localStorage).join()), /referral/)

  await searchName(otherDesk, person)
  await otherDesk.getByRole('button', { name: 'Oui, celui de' }).click()
  await press(otherDesk, 'Voyageur suivant')
  const office = await openSeat('rosso.chef', { role: 'supervisor', ...desktop })
  await openScreen(office, 'second')
  await findPerson(office, person).click()
  await giveVerdict(office, another)
  for (const page of [desk, otherDesk]) await findNotice(page, /Autre personne[^]*Qwarzimbe/).waitFor()
  assert.deepEqual((await listRecords(office, person)).map((a) => a.steps.map((step) => step.by_login)), [['demba', 'rosso.chef']])
})

test('a referral that waits at the sign-out leaves with its traveller when the node is back', async () => {
  const person = await listPerson('Anastasio Pruxhelm')
  const desk = await openSeat('awa', phone)
  await searchName(desk, person)
  await desk.route('**/v1/adjudications', (route) => route.abort())
  await press(desk, 'Envoyer en deuxième ligne')
  await askToLeave(desk)
  await press(desk.getByRole('dialog'), 'Se déconnecter')
  const sendTraveller = await held(desk, '**/attachment')
  await Promise.all([desk.waitForRequest('**/attachment'), desk.unroute('**/v1/adjudications')])
  await desk.waitForResponse('**/v1/me')
  sendTraveller()
  await desk.getByRole('heading', { name: fr.title }).waitFor()
  const office = await openSeat('rosso.chef', { role: 'supervisor', ...desktop })
  await openScreen(office, 'second')
  await findPerson(office, person).click()
  const [{ id }] = await listRecords(office, person)
  assert.equal((await readJSON(office, `/v1/adjudications/${id}/attachment`)).state, 'present')
  await giveVerdict(office, another)
  await office.getByText('ne sont pas conservées').waitFor()
})

test('the queue shows one post in all its spellings, remembers it, and says what it hides', async () => {
  const people = []
  for (const [login, name, spelling] of [['gora', 'Bartolomea Zyxwold', 'Saint-Louis'], ['ibou', 'Evaristo Jukvrond', 'saint louis']]) {
    const person = await listPerson(name)
    people.push(person)
    const desk = await openSeat(login, { at: { url: () => home.url(), user: (login, role) => home.user(login, role, spelling) } })
    await searchName(desk, person)
    await referLead(desk)
  }
  const office = await openSeat('rosso.chef', { role: 'supervisor', ...phone })
  await openScreen(office, 'second')
  const choice = office.getByLabel('Poste', { exact: true })
  await choice.selectOption(await choice.getByText(/saint.louis/i).textContent())
  await office.getByText('Autres postes masqués').waitFor()
  assert.deepEqual((await findRow(office).allInnerTexts()).map((text) => people.find(({ name }) => text.includes(name))), people)
  await choice.selectOption('Rosso')
  await office.reload()
  await office.getByText(/Autres postes masqués\s: 4 pistes ouvertes/).waitFor() // The edge post has a conflict and a prisoner.
  assert.equal(await findPerson(office, people[0]).count(), 0)
  await inspect(office, 'filter')
  await choice.selectOption('Tous les postes')
  await findPerson(office, people[0]).waitFor()
})

test('a cut-off voter goes from a face to the printed page, and a later shift is not told of it again', async () => {
  await home.ensureSecondNode()
  const crossing = await staffCrossing(home, 'rosso')
  await home.stop(1)
  await finishCaseAlone(crossing, atVoter).finally(() => home.run(1))
  await checkAtHome(crossing, atVoter)

  const later = await openSeat('coumba', phone)
  await openScreen(later, 'shift')
  await later.getByText('Terminées par vos collègues').click()
  await later.locator('main li', { hasText: atVoter.name }).waitFor()
  assert.equal(await later.getByRole('heading', { name: 'Nouveau' }).or(later.getByRole('button', { name: 'J’ai lu' })).count(), 0)
  await inspect(later, 'later-shift')
})

test('a tablet whose node is away offers the other one, also after a reload', async () => {
  await home.ensureSecondNode()
  const desk = await openSeat('coumba', { ...phone, serviceWorkers: 'allow' })
  await desk.waitForFunction(() => navigator.serviceWorker.controller)
  await home.stop(0, 'SIGKILL')
  const offer = desk.locator('.other-nodes', { hasText: /dakar-1[^]*radio/ }).getByRole('link')
  await offer.waitFor()
  await inspect(desk, 'away-form')
  await desk.reload()
  await desk.getByRole('heading', { name: fr.title }).waitFor()
  await offer.waitFor()
  await inspect(desk, 'away-signin')
  const [other] = await Promise.all([desk.context().waitForEvent('page'), offer.click()])
  await other.getByLabel(fr.password, { exact: true }).waitFor()
  assert.equal(new URL(other.url()).origin, home.url(1))
})
