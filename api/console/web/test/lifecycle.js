// An officer on the smallest phone, a supervisor and the entries' owner follow alerts to their end.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { act, findStatus } from './person.js'
import { findRow, findStop, findVerdict, openTab, same } from './stop.js'
import { makeZone, scan } from './wedge.js'
import { seated, world } from './world.js'

const { cluster } = world
const phone = { width: 360, height: 640 }
const seats = [
  await seated('moussa', { viewport: phone }),
  await seated('binta', { role: 'supervisor', viewport: sizes.desktop }),
  await seated('fatou', { role: 'administrator', viewport: sizes.desktop }),
]
const [desk, office, owner] = seats.map((seat) => seat.page)
const dialog = owner.getByRole('dialog')
afterEach(() => assert.deepEqual(seats.flatMap((seat) => seat.wrong.splice(0)), []))

const visit = (page, path) => page.evaluate((path) => (location.hash = `#/${path}`), path)
const findOrder = (page, order, hasText) => page.locator(`[data-order=${order}]`, { hasText }).last()
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().replace(/\.\d+/, '')
const confirmed = { verdict: 'confirmed', grounds: ['interview'] }

async function call(page, path, data) {
  const options = { method: data ? 'POST' : 'GET', data, headers: { Origin: world.url } }
  const answer = await page.request.fetch(`${world.url}/v1/${path}`, options)
  assert.ok(answer.ok(), await answer.text())
  return answer.json()
}

async function inspect(page, name) {
  await shot(page, `life-${name}`, { fullPage: page !== desk && !(await page.getByRole('dialog').count()) })
  await accessible(page, name)
  await fits(page, name)
}

async function listPerson(full, fields = {}, photo = undefined) {
  const entry = { action: 'arrest', names: [{ kind: 'primary', full }], births: [{ date: '1972-06-09' }], ...fields }
  const passport = makeZone(full.toUpperCase().replace(' ', '<<'), 'B20481937', { born: '720609' }).join('\n')
  return { id: (await cluster.entry(entry, photo)).id, full, passport }
}

/** Gives the officer's verdict through the API, and returns the id of its record. */
async function giveVerdict({ id, full }, said = { verdict: 'possible' }) {
  const probe = { names: [{ full }], birth: { date: '1972-06-09' }, purpose: 'border_check', reason: 'Contrôle au bac' }
  const { receipt } = await call(desk, 'match', probe)
  return (await call(desk, 'adjudications', { receipt, entry_id: id, ...said })).id
}

async function arrest(person) {
  const id = await giveVerdict(person, confirmed)
  await call(office, `adjudications/${id}/verdicts`, confirmed)
  await call(office, `adjudications/${id}/follow-ups`, { measure: 'arrested' })
  return id
}

/** Scans and refers a person, and opens the record at the second line. */
async function refer(person) {
  await scan(desk, person.passport)
  await press(desk, 'Envoyer en deuxième ligne')
  await desk.getByText('Données du voyageur jointes').waitFor()
  await visit(office, 'second')
  await findRow(office, person.full).click()
  await office.getByRole('heading', { name: person.full, level: 3 }).waitFor()
}

async function confirm(page) {
  await page.getByRole('button', { name: same }).click()
  await page.getByLabel('Entretien').check()
  await press(page, /^Enregistrer le verdict/)
}

async function openEntry({ id, full }) {
  await visit(owner, `entries/${id}`)
  await owner.getByRole('heading', { name: full, level: 1 }).waitFor()
}

async function assertNoRelease() {
  for (const page of [desk, office]) assert.doesNotMatch(await page.locator('body').innerText(), /relâch/i)
}

test('a scan leads to an arrest, the entry ends as executed, and the corrected traveller is printed on one sheet', async () => {
  const person = await listPerson('Drazkovel Philomena', { warnings: ['armed'], contact: 'Permanence, 800 00 17' }, portraits[3])
  await refer(person)
  await openTab(office, 'Papiers du voyageur')
  await press(office, 'Corriger les données du voyageur')
  await office.getByLabel('Nom et prénoms').fill('DRAZKOVEL Philomena Awa')
  await office.getByLabel('Nom de la mère').fill('Coumba SY')
  await office.getByLabel('Lieu de naissance').fill('Kayes')
  await office.getByLabel('Date de naissance').fill('31/02/1972')
  await press(office, 'Enregistrer la correction')
  await office.getByText('Écrivez la naissance ainsi').waitFor()
  await inspect(office, 'correction')
  await office.getByLabel('Date de naissance').fill('9/6/1972')
  await press(office, 'Enregistrer la correction')
  await office.getByText('corrigée par binta').click()
  assert.match(await office.locator('.original').innerText(), /DRAZKOVEL PHILOMENA\s+Naissance/)
  await office.getByText('Photographier le voyageur').click()
  await office.setInputFiles('input[type=file]', portraits[3])
  await press(office, 'Joindre cette photo')
  await office.getByText('Photographier le voyageur').waitFor()

  await confirm(office)
  await confirm(desk)
  await press(office, 'Noter l’interpellation')
  await press(office, 'Noter cette suite')
  await desk.getByRole('heading', { name: 'Interpellation' }).waitFor()
  await press(desk, 'J’ai lu')
  await scan(desk, person.passport)
  await desk.getByText('déjà été interpellé sous cette identité').waitFor()
  await inspect(desk, 'lead-arrested')
  await desk.getByRole('link', { name: 'Manifeste', includeHidden: true }).dispatchEvent('click')
  const buffer = Buffer.from('Nom;Prénom;Date de naissance\nDRAZKOVEL;Philomena;1972-06-09')
  await desk.locator('.manifest input[type=file]').setInputFiles({ name: 'bus.csv', mimeType: 'text/csv', buffer })
  await desk.locator('.manifest button.main').click()
  await desk.locator('.travellers li').getByText('déjà été interpellé sous cette identité').waitFor()
  await desk.goto(world.url)

  await visit(owner, 'today')
  await owner.getByRole('link', { name: /Drazkovel.*à clore ou à garder/ }).click()
  await press(owner, /^Clore le mandat/)
  await dialog.getByText(/Une personne est retenue.*Rosso.*Interpellation/).waitFor()
  await press(dialog, 'Retirer')
  await dialog.getByText('Choisissez comment').waitFor()
  await press(dialog, /^Personne interpellée/)
  await owner.keyboard.type('Mandat exécuté')
  await inspect(owner, 'end')
  await press(dialog, 'Retirer')
  await findOrder(desk, 'hand_over', /Poursuivez la remise[^]*Drazkovel/).waitFor()
  await desk.getByText('Peut être armé').waitFor()
  await office.getByRole('heading', { name: 'Poursuivez la remise' }).waitFor()
  await assertNoRelease()
  await inspect(desk, 'hand-over-officer')
  await inspect(office, 'hand-over')
  await openEntry(person)
  await owner.getByRole('heading', { name: 'SPECIMEN · Personne interpellée' }).waitFor()

  await office.evaluate(() => void (window.print = () => (globalThis.hasPrinted = true)))
  await press(office, 'Remettre à une autorité')
  await office.getByLabel('Autorité destinataire').fill('Parquet de Saint-Louis')
  await press(office, 'Noter et imprimer')
  await findOrder(office, 'hand_over').waitFor({ state: 'detached' })
  await office.waitForFunction(() => globalThis.hasPrinted)
  const pdf = (await office.pdf({ preferCSSPageSize: true })).toString('latin1')
  const sheets = [...pdf.matchAll(/\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/g)]
  assert.deepEqual(sheets.map((box) => box.slice(1).map((points) => Math.round((points * 25.4) / 72))), [[210, 297]])
  const text = await office.locator('#printed main').textContent()
  for (const part of ['Philomena Awa', 'Coumba SY', 'Kayes', 'close après']) assert.ok(text.includes(part), part)
  assert.doesNotMatch(text, /relâch/i)
  assert.equal(await office.locator('#printed img').count(), 2)
  await office.emulateMedia({ media: 'print' })
  await shot(office, 'life-printed',
    { element: office.locator('#printed main'), mask: [office.locator('#printed img')], maskColor: '#ccc' })
  await office.emulateMedia({ media: null })
})

test('a corrected identity voids the confirmation, and both lines must look at the new one', async () => {
  const person = await listPerson('Xambou Landing')
  await refer(person)
  await confirm(office)
  await desk.getByRole('heading', { name: 'À vous de comparer' }).waitFor()
  await press(desk, 'Voyageur suivant')
  await desk.getByRole('link', { name: 'Comparer' }).click()
  await desk.getByRole('button', { name: same }).click()
  const names = JSON.stringify([{ kind: 'primary', full: 'Xambou Fodé' }])
  const { revision } = await cluster.vigie('entry', 'edit', person.id, '--set', `names=${names}`, '--set', 'births=[{"date":"1998"}]')
  for (const page of [desk, office]) {
    await page.getByRole('heading', { name: 'Comparez de nouveau' }).waitFor()
    assert.equal(await page.getByRole('button', { name: /Même personne|C’est|Enregistrer le verdict/ }).count(), 0)
  }
  await findVerdict(office, 'Annulé').waitFor()
  await inspect(desk, 'compare-again-officer')
  await inspect(office, 'compare-again')
  await desk.getByRole('link', { name: 'Comparer avec la fiche actuelle' }).click()
  await desk.getByRole('heading', { name: 'Xambou Fodé' }).waitFor()
  await findStop(desk).getByText('1998').waitFor()
  await desk.getByRole('link', { name: 'Retour au guichet' }).click()
  await findOrder(desk, 'compare_again', 'Xambou Fodé').waitFor()
  await desk.getByRole('link', { name: 'Comparer' }).click()
  await confirm(desk)
  await press(office, 'J’ai relu la fiche')
  const sent = office.waitForRequest('**/verdicts')
  await confirm(office)
  assert.equal((await sent).postDataJSON().revision, revision)
  await desk.locator('.decision', { hasText: 'Interpeller' }).waitFor()
  await press(desk, 'J’ai lu')
  await visit(desk, 'search')
})

test('a confirmation that a correction overtakes on its way is void', async () => {
  const person = await listPerson('Wojukri Sadio')
  await refer(person)
  await office.route('**/verdicts', async (route) => {
    await cluster.vigie('entry', 'edit', person.id, '--set', 'births=[{"date":"1998"}]')
    await route.continue()
  }, { times: 1 })
  await confirm(office)
  await findVerdict(office, 'Annulé').waitFor()
  await findOrder(desk, 'compare_again').waitFor()
  await press(office, 'J’ai relu la fiche')
  await confirm(office)
  // The lead at the desk still shows the old birth, so it takes no verdict.
  await desk.getByRole('heading', { name: 'À vous de comparer' }).waitFor()
  await desk.getByRole('link', { name: 'Comparer avec la fiche actuelle' }).click()
  await confirm(desk)
  await press(desk, 'J’ai lu')
  await desk.goto(world.url)
})

test('a suspension shows who is held, and the post must call the owner before any measure', async () => {
  const person = await listPerson('Qwelimbo Tidiane', { contact: 'Permanence, 800 00 17' })
  await visit(office, `second/${await arrest(person)}`)
  await openEntry(person)
  await owner.route('**/v1/stops?*', (route) => route.abort(), { times: 1 })
  await act(owner, 'Retirer')
  await dialog.getByText('Impossible de savoir si quelqu’un est retenu').waitFor()
  await press(dialog, 'Annuler')
  await act(owner, 'Suspendre')
  await dialog.getByText('Une personne est retenue').waitFor()
  await owner.getByLabel('Pourquoi la suspendre').fill('Vérification du mandat')
  await press(dialog, 'Suspendre')
  await findOrder(desk, 'call_owner', /Qwelimbo[^]*800 00 17/).waitFor()
  await findOrder(office.locator('.record', { hasText: 'Qwelimbo' }), 'call_owner', '800 00 17').waitFor()
  await assertNoRelease()
  await inspect(desk, 'call-owner-officer')
  await visit(owner, 'today')
  await findOrder(owner, 'call_owner', 'Qwelimbo').waitFor()
  await inspect(owner, 'today')
  await press(office, 'Remettre à une autorité')
  await office.getByLabel('Autorité destinataire').fill('Parquet de Saint-Louis')
  await press(office, 'Noter et imprimer')
  await office.getByText('puis cochez la case').waitFor()
  await inspect(office, 'call-owner')
  await office.getByLabel('J’ai appelé le service signalant').check()
  await press(office, 'Noter et imprimer')
  await office.getByText('À la demande du service signalant').waitFor()
  await call(owner, `entries/${person.id}/withdraw`, { kind: 'executed', reason: 'Mandat exécuté' })
})

test('a duplicate is merged with its referral, and so is a draft from its check', async () => {
  const stays = await listPerson('Zuvakor Malick', { sex: 'M' })
  const twice = await listPerson('Zuvakor Malik', { action: 'refuse' })
  const id = await giveVerdict(twice)
  await openEntry(twice)
  await act(owner, 'Retirer')
  await dialog.getByText('Un voyageur attend').waitFor()
  await press(dialog, /^Doublon/)
  await press(dialog, /^Zuvakor Malick/)
  await dialog.getByRole('table').waitFor()
  await dialog.getByLabel('Motif').fill('Saisie deux fois')
  await press(dialog, 'Fusionner')
  await dialog.getByText(/se contredisent.*Consigne/).waitFor()
  await inspect(owner, 'merge')
  await cluster.vigie('entry', 'edit', twice.id, '--set', 'action=arrest')
  await press(dialog, 'Fusionner')
  await owner.getByRole('heading', { name: stays.full, level: 1 }).waitFor()
  await visit(office, `second/${id}`)
  await office.getByRole('heading', { name: stays.full }).waitFor()
  await assertNoRelease()
  assert.equal(await findRow(office, 'Zuvakor').count(), 1)
  await confirm(office)
  await desk.getByRole('link', { name: 'Comparer' }).click()
  await confirm(desk)
  await desk.locator('.decision', { hasText: 'Interpeller' }).waitFor()
  await press(desk, 'J’ai lu')

  const draft = await listPerson('Malick Zuvakor', { status: 'draft', contact: 'Brigade de Podor' })
  await openEntry(draft)
  await press(owner, 'Fusionner dans cette fiche')
  await dialog.getByRole('table').waitFor()
  await dialog.getByLabel('Motif').fill('Déjà inscrit')
  await press(dialog, 'Fusionner')
  await owner.getByRole('heading', { name: stays.full, level: 1 }).waitFor()
  await openTab(owner, 'Mandat')
  await owner.getByText('Brigade de Podor').waitFor()
})

test('two cases are linked instead of merged, and a wrong link is removed', async () => {
  await listPerson('Wexolar Samba', { case_reference: 'Dakar 12' })
  await openEntry(await listPerson('Wexolar Sambe', { case_reference: 'Kolda 7' }))
  await act(owner, 'Fusionner')
  await press(dialog, /^Wexolar Samba/)
  await dialog.getByRole('table').waitFor()
  await dialog.getByLabel('Motif').fill('Mêmes empreintes')
  await press(dialog, 'Fusionner')
  await dialog.getByText('Les affaires diffèrent').waitFor()
  await press(dialog, 'Lier à une fiche')
  await owner.getByRole('link', { name: 'Dakar 12' }).waitFor()
  await inspect(owner, 'warrants')
  await act(owner, 'Défaire le lien')
  await dialog.getByLabel('Motif').fill('Son frère')
  await press(dialog, 'Défaire le lien')
  await owner.getByRole('link', { name: 'Dakar 12' }).waitFor({ state: 'detached' })
})

test('a listed document is not cleared, and the owner sees and revokes a clearance', async () => {
  const person = await listPerson('Yxtambel Oumar', { documents: [{ type: 'passport', number: 'K58203917', issuer: 'UTO' }] })
  await visit(office, `second/${await giveVerdict(person, { verdict: 'not_same_person', grounds: ['interview'] })}`)
  await press(office, 'Éviter un futur arrêt à tort')
  await office.getByLabel('Numéros de ses documents').fill('K58203917')
  await office.getByRole('textbox', { name: 'Raison' }).fill('Retenu pour son seul nom')
  await press(office, 'Enregistrer')
  await office.getByText('La fiche cite ce document').waitFor()
  await office.getByLabel('Numéros de ses documents').fill('T90417726')
  await press(office, 'Enregistrer')
  await office.getByText('1 document connu').waitFor()
  await visit(owner, 'today')
  await openTab(owner, 'Contrôles récents')
  await owner.getByRole('link', { name: /Yxtambel.*mis hors de cause/ }).click()
  await owner.getByText('Retenu pour son seul nom').waitFor()
  await inspect(owner, 'clearances')
  await press(owner, 'Révoquer')
  await dialog.getByLabel('Motif').fill('Vérification insuffisante')
  await press(dialog, 'Révoquer')
  await owner.getByText('Révoquée').waitFor()
  assert.deepEqual((await call(owner, 'clearances')).items, [])
})

test('releases leave the other travellers in view, and one tap notes each', async () => {
  const lifted = await listPerson('Hyxpeld Gontran')
  for (let i = 0; i < 5; i++) await giveVerdict(lifted)
  await giveVerdict(await listPerson('Vulpizar Tancrede'))
  await call(owner, `entries/${lifted.id}/withdraw`, { kind: 'lifted', reason: 'Mandat levé' })
  await office.setViewportSize(phone)
  await visit(office, 'second')
  await office.getByRole('heading', { name: 'À relâcher · 5' }).waitFor()
  const waiting = await office.locator(':is([data-group=held], [data-group=waiting]) strong').first().boundingBox()
  assert.ok(waiting.y + waiting.height < phone.height, `the first of the others is at ${waiting.y} px`)
  await inspect(office, 'releases')
  await visit(desk, 'shift')
  await findOrder(desk, 'release', 'Hyxpeld').waitFor()
  await inspect(desk, 'release-officer')
  await office.getByRole('button', { name: 'Je l’ai relâché' }).first().click()
  await office.getByRole('heading', { name: 'À relâcher · 4' }).waitFor()
})

test('the review queue takes at most three taps an entry, and an assessment of each', async () => {
  const arrested = await listPerson('Trybquol Anselme', { review_by: inDays(400), expires_at: inDays(700) })
  await arrest(arrested)
  const dates = (review, end) => ({ issued: inDays(-300), review_by: inDays(review), expires_at: inDays(end) })
  const ending = await listPerson('Plovdenk Casimir', dates(-1, 5))
  const ended = await listPerson('Skarvux Leopoldine', dates(-1, 100))
  await listPerson('Mirtzaq Fulgence', dates(-1, 200))
  await visit(owner, 'entries')
  await owner.getByRole('link', { name: 'Revue des fiches' }).click()
  await owner.evaluate(() => addEventListener('pointerdown', () => globalThis.taps++))
  const assessment = owner.getByLabel('Votre appréciation')
  async function countTaps(name, decide) {
    const heading = owner.getByRole('heading', { name })
    await heading.waitFor()
    assert.equal(await assessment.inputValue(), '')
    await owner.evaluate(() => (globalThis.taps = 0))
    await decide(name)
    await heading.waitFor({ state: 'detached' })
    return owner.evaluate(() => globalThis.taps)
  }
  async function keep(name) {
    await assessment.click()
    await owner.keyboard.type(`Le juge maintient le mandat contre ${name}.`)
    await press(owner, 'Garder')
  }
  async function end() {
    await press(owner, 'Retirer')
    await dialog.getByText('Personne n’attend ni n’est retenu').waitFor()
    await press(dialog, /^Levé/)
    await owner.keyboard.type('Non-lieu')
    await press(dialog, 'Retirer')
  }
  await assessment.waitFor()
  await inspect(owner, 'review')
  await press(owner, 'Garder')
  await owner.getByText('20 caractères au moins').first().waitFor()
  assert.equal(await countTaps('Trybquol', keep), 2)
  assert.equal(await countTaps('Plovdenk', keep), 2)
  assert.equal(await countTaps('Skarvux', end), 3)
  assert.equal(await countTaps('Mirtzaq', () => press(owner, 'Suivante')), 1)
  await owner.getByText('1 fiche reste à revoir').waitFor()
  const kept = await call(owner, `entries/${ending.id}`)
  assert.ok(kept.review_by > inDays(360) && kept.expires_at > kept.review_by)
  assert.equal((await call(owner, `entries/${ended.id}`)).end_kind, 'lifted')
  await owner.reload()
  await owner.getByText('1 / 1').waitFor()
})

test('the owner corrects an ending, and lists the wanted person again after the wrong one was arrested', async () => {
  const person = await listPerson('Kvorrambe Issiaka', {}, portraits[2])
  const id = await arrest(person)
  await call(owner, `entries/${person.id}/withdraw`, { reason: 'Dossier clos' })
  await visit(owner, 'today')
  await owner.getByRole('link', { name: /Kvorrambe.*attend votre réponse.*ticket \d/ }).click()
  await act(owner, 'Rectifier la fin')
  await dialog.getByText('Une personne est retenue').waitFor()
  await press(dialog, /^Personne interpellée/)
  await owner.keyboard.type('Mandat exécuté')
  await press(dialog, 'Rectifier la fin')
  await owner.getByText('Fin rectifiée').waitFor()
  await call(office, `adjudications/${id}/verdicts`, { verdict: 'not_same_person', grounds: ['fingerprints'] })
  await visit(owner, 'today')
  await owner.getByRole('link', { name: /Kvorrambe.*réinscrivez/ }).click()
  await press(owner, 'Réinscrire')
  await dialog.getByLabel('Motif').fill('Le détenu était un autre')
  await inspect(owner, 'relist')
  await press(dialog, 'Réinscrire')
  await findStatus(owner, 'Active').waitFor()
  const [ended, listed] = await Promise.all([person.id, owner.url().split('/').at(-1)].map((one) => call(owner, `entries/${one}`)))
  assert.equal(listed.status, 'active')
  assert.deepEqual(listed.faces?.map((face) => face.id), ended.faces?.map((face) => face.id))
})

test('an ending names the partners that are too old to learn of it', async () => {
  await openEntry(await listPerson('Jaxtrupp Hermione'))
  const serve = (url, items) => owner.route(url, (route) => route.fulfill({ json: { items }, headers: { 'Cache-Control': 'no-store' } }))
  await serve('**/holders?*', [{ partner: 'MLI', state: 'holds', body_version: 8 }, { partner: 'GMB', state: 'holds', body_version: 7 }])
  await act(owner, 'Retirer')
  assert.match(await dialog.getByText('trop ancienne').innerText(), /^Gambie.:/)
})
