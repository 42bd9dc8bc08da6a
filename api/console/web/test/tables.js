// The office's work with 20,000 entries and 1,500 accounts, at a laptop.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { accessible, fits, shot, tablet } from './browser.js'
import { patience } from './cluster.js'
import { editTab } from './person.js'
import { fr, password, seated, until, world } from './world.js'

const { cluster } = world
const laptop = { viewport: { width: 1366, height: 768 }, hasTouch: false }
const { page, wrong } = await seated('chef.liste', { role: 'administrator', ...laptop })
page.on('request', (r) => /ndiaye|wxo|agent0/i.test(r.url() + page.url()) && wrong.push(`a name in ${r.url()}`))

const press = (name) => page.getByRole('button', { name, exact: true }).click()
const follow = (name) => page.getByRole('link', { name, exact: true }).click()
const see = (text) => page.getByText(text).first().waitFor()
const rows = page.locator('.data tbody tr')
const settle = () => page.locator('.data[aria-busy=false]').waitFor()
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString()
const count = (n) => [...Array(n).keys()]

async function visit(address) {
  await page.keyboard.press('Shift') // A slow machine must not lock the screen.
  await page.evaluate((hash) => (location.hash = hash), `#/${address}`)
}

async function post(path, data, headers = {}, from = page) {
  const answer = await from.request.post(world.url + path, { data, headers: { Origin: world.url, ...headers }, timeout: patience })
  assert.ok(answer.ok(), await answer.text())
  await from.keyboard.press('Shift')
  return answer.json()
}

async function look(name) {
  await accessible(page, name)
  await shot(page, `tables-${name}`)
  await fits(page, name)
  assert.deepEqual(wrong, [])
}

async function search(words) {
  await page.getByRole('main').getByRole('searchbox').fill(words)
  await page.keyboard.press('Enter')
}

async function lockAndUnlock(secret) {
  await page.clock.setFixedTime((await page.evaluate(() => Date.now())) + 6 * 60_000)
  await see('Écran verrouillé')
  assert.doesNotMatch(await page.content(), secret)
  await page.getByLabel(fr.password, { exact: true }).fill(password)
  await page.keyboard.press('Enter')
  await page.getByText('Écran verrouillé').waitFor({ state: 'detached' })
}

const given = 'Abdoulaye Awa Babacar Cheikh Fatou Ibrahima Khady Lamine Malick Ousmane Pape Saliou Thierno'.split(' ')
const surnames = 'NDIAYE SARR FALL CISSÉ CAMARA TRAORÉ SECK GOMIS'.split(' ')
const makeEntry = (i) => ({
  names: [{ kind: 'primary', full: `${given[i % 13]} ${surnames[i % 8]}` }], births: [{ date: inDays(-8000 - (i % 9001)).slice(0, 10) }],
  category: 'smuggler', action: 'arrest', legal_basis: 'specimen', offence: 'specimen', case_reference: `DKR-${10_000 + i}`,
  facts: i % 180 ? 'Made up.' : 'Made up, at Kayes.',
  issued: inDays(-9), review_by: inDays(i < 300 ? 25 : 300), expires_at: inDays(i < 300 ? 25 : 700),
})

test('an old ticket is found, and the month counts a traveller with two warrants once', async () => {
  const names = [{ kind: 'primary', full: 'Pantalone Wxoticket' }]
  const { id } = await cluster.entry({ names, action: 'arrest', case_reference: 'ZIG-2026/41', specimen: false })
  const linked = await cluster.entry({ names, action: 'arrest', case_reference: 'ZIG-2026/42', specimen: false, same_person_as: id })
  const other = await cluster.entry({ names: [{ kind: 'primary', full: 'Truffaldino Wxoautre' }], specimen: false })
  async function decide(full, entry, verdict) {
    const { receipt } = await post('/v1/match', { names: [{ full }], purpose: 'border_check', reason: 'Contrôle' })
    return post('/v1/adjudications', { receipt, entry_id: entry, verdict, grounds: ['interview'] })
  }
  const hit = await decide(names[0].full, id, 'confirmed')
  const second = await seated('chef.poste', { role: 'supervisor' })
  await post(`/v1/adjudications/${hit.id}/verdicts`, { verdict: 'confirmed', grounds: ['interview'] }, {}, second.page)
  await second.context.close()
  await post(`/v1/adjudications/${hit.id}/follow-ups`, { measure: 'arrested' })
  await post(`/v1/adjudications/${hit.id}/follow-ups`, { measure: 'handed_over' })
  for (let i = 0; i < 55; i++) await decide('Truffaldino Wxoautre', other.id, 'not_same_person')
  for (const i of count(44)) {
    const { secret } = await post('/v1/keys', { label: `gate ${i}`, role: 'officer', post: `Poste ${i}` })
    const probe = { names: [{ full: 'Personne Inconnue' }], purpose: 'border_check', reason: 'Contrôle' }
    await post('/v1/match', probe, { Authorization: `Bearer ${secret}` })
  }
  const { ticket } = (await cluster.vigie('hit', 'list', '--search', 'zig 2026 41')).items[0].stop

  await visit('second')
  await follow('Retrouver un ancien ticket ou dossier')
  await see('1–50 sur 56')
  assert.equal(await rows.getByText('Wxoticket').count(), 0)
  await look('stops')
  for (const words of ['zig-2026/42', ticket.replace('-', ' ')]) {
    await search(words)
    await settle()
    await see('1–1 sur 1')
  }
  await follow(`№ ${ticket}`)
  await page.locator('.one').getByText('Pantalone Wxoticket').first().waitFor()

  await visit('figures/month')
  const download = page.waitForEvent('download')
  await press('Télécharger le tableau')
  const cells = strFromU8(unzipSync(await readFile(await (await download).path()))['xl/worksheets/sheet1.xml']).replace(/(<[^>]+>)+/g, ';')
  assert.match(cells, /;Rosso;Tous les services;56;56;55;1;1;.*;Tous les postes;Tous les services;100;56;55;1;1;/)
  const { rows: byPost } = await cluster.vigie('statistics', '--exact', '--month', inDays(0).slice(0, 7))
  assert.deepEqual(byPost.at(-1).travellers, { referred: 56, cleared: 55, hits: 1, arrests: 1 })
  await page.evaluate(() => (window.print = () => {}))
  await press('Imprimer le mois')
  const pdf = await page.pdf({ preferCSSPageSize: true, path: join(process.env.VIGIE_SHOTS ?? cluster.dir, 'month.pdf') })
  assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g).length, 1)
  await look('month')
  for (const ended of [id, linked.id]) await cluster.vigie('entry', 'withdraw', ended, '--kind', 'executed', '--reason', 'Remis au parquet')
})

test('a person is found among 20,000, and going back keeps the place', async () => {
  for (const part of count(80)) {
    const lines = count(250).map((i) => ({ line: i + 1, entry: makeEntry(250 * part + i) }))
    assert.equal((await post('/v1/imports/pays/entries', { lines })).created, 250)
  }
  const findText = () => cluster.vigie('entry', 'list', '--text', 'DKR-29999', '--purpose', 'test', '--reason', 'Essai')
  await until(() => findText().catch(() => false), 'the text index lags')
  await visit('entries')
  await see(/1–50 sur 20\s006/)
  await look('entries')
  const inSight = await rows.evaluateAll((all) => all.filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length)
  assert.ok(inSight >= 12, `${inSight} entries are in sight`)
  await search('Ndiaye')
  await see(/1–50 sur 2\s500/)
  await page.getByRole('columnheader', { name: 'Affaire' }).getByRole('button').click()
  await page.getByRole('button', { name: 'Page suivante' }).first().click()
  const row = rows.filter({ hasText: 'DKR-10720' })
  await row.getByRole('link').click()
  await page.getByRole('heading', { name: /NDIAYE/ }).waitFor()
  await page.goBack()
  await see(/51–100 sur 2\s500/)
  await row.locator('a:focus').waitFor()
  await search('Usman Njie')
  await see('1–50 sur 192')
  await search('dkr 23456')
  await see('1–1 sur 1')
})

test('a selection is shared after a preview with names, and a repeated refusal stands once', async () => {
  await search('Kayes')
  await see('1–50 sur 112')
  await page.getByLabel('Sélectionner cette page').check()
  await press('Sélectionner les 112')
  await see(/Sélection\s: 112/)
  await rows.first().getByRole('checkbox').uncheck()
  await look('selection')
  await follow('Partager')
  await page.getByLabel('Pays à ajouter').fill('Mali')
  await page.getByLabel('Motif').fill('Accord avec le Mali')
  await page.getByLabel('Nouvelle date de revue').fill(`01/01/${new Date().getFullYear() + 4}`)
  await press('Voir ce qui changerait')
  await page.getByText(/111 × La fiche prend fin avant cette date/).waitFor()
  await page.getByLabel('Nouvelle date de revue').fill('')
  await press('Voir ce qui changerait')
  await page.getByRole('button', { name: 'Modifier 111 fiches' }).waitFor()
  const named = page.getByRole('row', { name: /(NDIAYE|CAMARA).*Mali/ })
  assert.equal(await named.count(), 111)
  await named.nth(3).scrollIntoViewIfNeeded()
  await look('preview')
  await press('Modifier 111 fiches')
  await see('Modifiées : 111.')
  const id = (await named.first().getByRole('link').getAttribute('href')).split('/').pop()
  assert.deepEqual((await cluster.vigie('entry', 'get', id)).releasable_to, ['MLI'])
})

test('1,500 accounts are imported, searched and disabled by selection', async () => {
  await visit('accounts/staff')
  const sheet = count(1500).map((i) => `agent${String(i).padStart(4, '0')};${given[i % 13]} ${surnames[i % 8]};Agent;Secteur ${i % 8}`)
  const buffer = Buffer.from(['Identifiant;Nom;Rôle;Poste', ...sheet].join('\n'))
  await page.locator('.office input[type=file]').setInputFiles({ name: 'personnel.csv', mimeType: 'text/csv', buffer })
  await page.getByRole('alert').getByRole('listitem').filter({ hasText: /lignes/ }).waitFor()
  await page.getByRole('button', { name: /nouveaux postes/ }).click()
  await press('Appliquer ces changements')
  page.once('dialog', (dialog) => dialog.accept())
  await press('Fermer')
  await see(/1–50 sur 1\s503/)
  await look('accounts')
  await search('cisse khady')
  await see('1–15 sur 15')
  await page.getByLabel('Sélectionner cette page').check()
  await press('Désactiver ces comptes')
  await page.getByRole('dialog').getByRole('button', { name: 'Désactiver ces comptes' }).click()
  await rows.getByText('Bloqué').nth(14).waitFor()
})

test('a document is found within its run of numbers, and withdrawn by selection', async () => {
  const report = { type: 'passport', issuer: 'SEN', status: 'stolen_blank', reported: inDays(-3).slice(0, 10), keep_until: inDays(900) }
  const lines = count(60).map((i) => ({
    line: i + 1, report: { ...report, number: `A0${1000 + i}000`, number_to: `A0${1000 + i}099`, reference: `PV-${i}` },
  }))
  await post('/v1/documents/imports/vol', { lines })
  await visit('documents')
  await see('1–50 sur 60')
  await look('documents')
  await page.getByLabel('Pays émetteur').fill('Sénégal')
  await search('a0 1042 057')
  await see('1–1 sur 1')
  await page.getByLabel(/Sélectionner A01042000/).check()
  await press('Retirer ces signalements')
  await page.getByLabel('Motif').fill('Livrets retrouvés')
  await lockAndUnlock(/A01042/)
  assert.equal(await page.locator('dialog:modal').getByLabel('Motif').inputValue(), 'Livrets retrouvés')
  await page.getByLabel('Motif').press('Enter')
  await rows.getByText('Retirée').waitFor()
  assert.equal((await cluster.vigie('document', 'list', '--search', 'PV-42')).items[0].withdrawn, true)
})

test('ten entries are reviewed without the mouse, through a lock', async () => {
  await until(async () => (await cluster.vigie('status')).deadlines?.ending_soon === 300, 'the ends are not counted')
  await visit('today')
  await page.getByRole('link', { name: /Fiches qui expirent sous 30 jours : 300/ }).press('Enter')
  const reach = (n) => see(`${n} / 300`).then(() => page.locator('textarea:focus').waitFor())
  for (const i of count(10)) {
    await reach(i + 1)
    await page.keyboard.insertText(`Le juge a confirmé le mandat ${i}.`)
    if (i === 3) {
      await look('review')
      await lockAndUnlock(/DKR-/)
      await reach(4)
    }
    await page.keyboard.press('Enter')
  }
  await reach(11)
  await page.keyboard.insertText('Le juge a confirmé le mandat 3.')
  await page.keyboard.press('Enter')
  await see('a servi pour une autre personne')
  for (let n = 12; n <= 52; n++) {
    await page.keyboard.press('Alt+ArrowDown')
    await reach(n)
  }
  assert.equal((await cluster.vigie('entry', 'review')).items.length, 290)
  await press('Revoir dans un tableau')
  const form = page.locator('form[aria-label]')
  await form.getByRole('combobox').selectOption('csv')
  await form.getByRole('textbox').last().fill('Revue de janvier')
  const download = page.waitForEvent('download')
  await page.keyboard.press('Enter')
  assert.equal((await readFile(await (await download).path(), 'utf8')).match(/DKR-/g).length, 290)
})

test('a list keeper opens each of his screens, and meets no refusal', async () => {
  await post('/v1/users', { login: 'greffe', password, role: 'keeper', must_change: false })
  const keeper = await tablet(world.browser, world.url, laptop)
  keeper.page.on('response', (r) => r.status() === 403 && keeper.wrong.push(r.url()))
  const signIn = keeper.page.getByRole('button', { name: fr.signin, exact: true })
  await signIn.waitFor()
  await keeper.page.getByLabel(fr.login, { exact: true }).fill('greffe')
  await keeper.page.getByLabel(fr.password, { exact: true }).fill(password)
  await signIn.click()
  await keeper.page.getByRole('navigation').getByRole('link', { name: 'Personnes' }).click()
  await keeper.page.locator('.data tbody a').first().click()
  await editTab(keeper.page, 'Mandat')
  const screens = await keeper.page.getByRole('navigation').getByRole('link').all()
  assert.equal(screens.length, 5)
  for (const screen of screens) {
    await screen.click()
    await keeper.page.locator('main table, main .empty, main .panel').first().waitFor()
  }
  assert.deepEqual(keeper.wrong, [])
})
