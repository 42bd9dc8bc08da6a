// An auditor finds who looked at an entry, on three nodes.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { tablet } from './browser.js'
import { inspect, laptop } from './sizes.js'
import { enter, fr, seated, until, world } from './world.js'

const { cluster } = world
const { page, wrong } = await tablet(world.browser, world.url, { viewport: laptop })
const heading = page.getByRole('heading', { name: /Qui a vu et fait quoi|^Fiche du/ })
const summary = page.getByRole('region', { name: 'Qui a vu et fait quoi' })
const findRows = (name) => page.getByRole('region', { name: 'Journal', exact: true }).getByRole('row', { name })
const openRows = () => page.getByText('Événements comptés').click()
let entry

async function search(words, login = '', reason = 'Plainte 17/2026') {
  await page.getByLabel('Personne ou affaire').fill(words)
  await page.getByLabel('Compte', { exact: true }).fill(login)
  await page.getByLabel('Motif').fill(reason)
  const answered = page.waitForResponse('**/v1/audit/searches')
  await page.getByRole('button', { name: 'Chercher dans les journaux' }).click()
  return (await answered).text()
}

test('looks on every node are found by name, case and login, and refreshes make no lines', async () => {
  await cluster.ensureSecondNode()
  const { token } = await cluster.vigie('token', 'create', '--role', 'voter')
  await cluster.add('diama-1', ['join', '--token', token], ['faces.engine=off'])
  await until(async () => (await cluster.vigie('status')).members.filter((m) => m.voting).length === 3, 'the third node does not vote')
  entry = await cluster.entry({ names: [{ kind: 'primary', full: 'Fodé N’Xambou' }], case_reference: 'DKR-77/2026' })
  await cluster.entry({ names: [{ kind: 'primary', full: 'Landing N’Xambou' }], status: 'suspended' })
  const chief = await seated('moussa.fall', { role: 'supervisor' })
  await chief.page.close()
  const call = async (node, path, data) => {
    const url = cluster.url(node)
    const answer = await chief.context.request.fetch(url + path, { method: data ? 'POST' : 'GET', data, headers: { Origin: url } })
    assert.ok(answer.ok(), await answer.text())
    return answer.json()
  }
  for (let n = 0; n < 2; n++) {
    const { receipt } = await call(0, '/v1/match', { names: [{ full: 'Fodé N’Xambou' }], purpose: 'test', reason: 'Contrôle au bac' })
    await call(0, '/v1/adjudications', { receipt, entry_id: entry.id, verdict: 'possible' })
  }
  for (const node of [1, 1, 2]) await call(node, `/v1/entries/${entry.id}`)
  for (let n = 0; n < 4; n++) await call(0, '/v1/adjudications')

  await enter(page, 'aida.audit', { ...fr, form: /^Journal$/ }, 'auditor')
  await page.getByLabel('Type d’action').selectOption('read')
  await findRows(/moussa\.fall.*Lecture de la file/).first().getByRole('button').click()
  assert.equal(await page.getByRole('dialog').getByText(entry.id).count(), 1)
  await page.getByRole('button', { name: 'Fermer' }).click()
  await inspect(page, 'audit-start', page.locator('body'))

  for (const [words, login] of [['', 'Moussa.Fall'], ['dkr-77/2026'], ["n'xambou fode"]]) {
    assert.doesNotMatch(await search(words, login), /xambou|dkr-77/i)
    assert.match(await summary.getByRole('row', { name: 'moussa.fall' }).innerText(), /3\s×\s+Consultation d’une fiche/)
    assert.match(await summary.getByRole('row').nth(1).innerText(), /moussa\.fall[^]*2\s×\s+Recherche d’un voyageur/)
    assert.equal(await findRows(/moussa/).count(), 0, 'the summary comes before the rows')
    await openRows()
    await findRows(/moussa\.fall.*diama-1 Consultation d’une fiche/).waitFor()
    assert.equal(await findRows(/moussa\.fall.*dakar-1 Consultation d’une fiche/).count(), 2)
    assert.equal(await page.getByText('Réponse incomplète').count(), 0)
  }
  assert.match(await findRows(/Lecture de la file/).innerText(), /Actualisé 3 fois/)
  await inspect(page, 'audit-found', heading)
  const log = JSON.stringify(await cluster.vigie('audit', 'list', '--newest'))
  assert.match(log, /Plainte 17/)
  assert.doesNotMatch(log, /xambou|dkr-77/i)
})

test('the extract takes the search over, and keeps every refresh among its events', async () => {
  await page.getByRole('tab', { name: 'Extrait pour la justice' }).click()
  await page.getByLabel('Destinataire').fill('Tribunal de Dakar')
  assert.equal(await page.getByLabel('Fiche', { exact: true }).inputValue(), entry.id)
  await page.getByLabel('Motif').fill('réquisition 113/2026')
  const coming = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Écrire l’extrait' }).click()
  const files = unzipSync(await readFile(await (await coming).path()))
  assert.match(strFromU8(files['journal.html']), /actualisé 3 fois/)
  assert.equal(strFromU8(files['events.jsonl']).match(/moussa\.fall.*listAdjudications/g).length, 4)
  await page.getByRole('tab', { name: 'Qui a vu et fait quoi' }).click()
})

test('a mistake is never answered as if nobody had looked', async () => {
  for (const [asked, said] of [
    [['Fodé N’Xambo'], 'Aucune fiche trouvée'], [['', 'mousa.fall'], 'Aucun compte n’a cet identifiant'],
    [['Fodé', '', ''], 'Dites pourquoi'], [['N’Xambou'], '2 fiches trouvées'],
  ]) {
    await search(...asked)
    await page.getByText(said).first().waitFor()
    assert.equal(await page.getByText(/Événements comptés|Aucun événement/).count(), 0)
  }
  await page.getByRole('button', { name: entry.id.slice(-6) }).click()
  await openRows()
  await findRows(/diama-1/).waitFor()
  await inspect(page, 'audit-choice', heading)
})

test('the warrants of one person stand together, apart from a namesake', async () => {
  const names = [{ kind: 'primary', full: 'Bocar QUIXALT' }]
  const first = await cluster.entry({ names, case_reference: 'RP 1/2026' })
  await cluster.entry({ names: [{ kind: 'primary', full: 'Demba QUIXALT' }] })
  const second = await cluster.entry({ names, case_reference: 'RP 2/2026', same_person_as: first.id })
  await until(async () => JSON.parse(await search('Quixalt')).entries.length === 3, 'the three entries are not found')
  await page.getByRole('heading', { name: /^Personne 1.: 2 mandats/ }).waitFor()
  await page.getByRole('heading', { name: 'Personne 2', exact: true }).waitFor()
  await page.getByRole('button', { name: new RegExp(`^Mandat 2 .*${second.id.slice(-6)}`) }).waitFor()
  await inspect(page, 'audit-warrants', heading)
})

test('a stopped node is named, and its log is read from a copy', async () => {
  await cluster.stop(2)
  await search('Fodé N’Xambou')
  await page.getByRole('alert').getByText('diama-1 n’a pas transmis ses derniers événements').waitFor()
  await openRows()
  assert.equal(await findRows(/dakar-1/).count(), 2)
  await findRows(/moussa\.fall.*diama-1 Consultation d’une fiche/).waitFor()
  await inspect(page, 'audit-stopped', heading)
})

test('a node without a majority says that its own log is read in part', async () => {
  await cluster.stop(1)
  await search('Fodé N’Xambou')
  await page.getByRole('alert').getByText(/rosso-1 n’a pas transmis.*après le \d/).waitFor()
  assert.deepEqual(wrong, [])
})
