// The search box of the header finds a ticket, a traveller, a post and a case, by the keyboard alone.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { openBorder, post } from './border.js'
import { accessible, program, shot } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { windows } from './firstwindow.js'

const missing = [program, binary, ...portraits].find((file) => !existsSync(file))

test('one box finds a ticket, a name, a case and a post', { skip: missing && `missing ${missing}` }, async (t) => {
  const border = await openBorder(t)
  await border.home.vigie('cluster', 'post', 'add', 'kidira', '--address', border.home.nodes[0].partners)
  const { page: desk } = await border.seat('a.diop', 'officer')
  assert.equal(await desk.getByRole('search').count(), 0, 'an officer searches only at the desk')
  await border.search(desk, border.plain)
  const { id, stop } = await border.refer(desk)

  const { page, wrong } = await border.seat('chief', 'administrator', { viewport: windows[1], hasTouch: false })
  const box = page.getByRole('searchbox', { name: 'Nom, ticket, dossier ou poste' })
  const results = page.getByRole('banner').getByRole('search')
  async function ask(words) {
    await box.fill(words)
    await box.press('Enter')
  }
  async function choose(name) {
    await results.getByRole('button', { name }).waitFor()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
  }

  await ask(stop.ticket.replace('-', ' '))
  await page.waitForURL(`**/#/second/${id}`)
  await page.getByRole('button', { name: 'Photo de la liste' }).waitFor()
  await ask(stop.ticket === '000-000' ? '111-111' : '000-000')
  await results.getByText('Aucun voyageur n’a eu ce ticket').waitFor()

  await ask('RP 112/2025')
  await page.getByRole('link', { name: border.twice.name }).first().waitFor()
  assert.equal(await page.getByRole('link', { name: border.foreign.name }).count(), 0)

  // The second search in a row asks the node again, also after one that has found nobody.
  await ask('Personne Introuvable')
  await page.getByText('Aucune fiche.').waitFor()
  await ask(border.foreign.name)
  await page.getByRole('link', { name: border.foreign.name }).first().waitFor()

  await ask('Kidira')
  await choose('Poste kidira')
  await page.getByRole('heading', { name: 'kidira', level: 1 }).waitFor()

  await ask('wexolar modou')
  await results.getByRole('button', { name: /dans les fiches/ }).waitFor()
  await accessible(page, 'several answers')
  await shot(page, 'search-answers')
  await choose(`№ ${stop.ticket}`)
  await page.getByRole('button', { name: 'Photo de la liste' }).waitFor()

  await page.setViewportSize(windows[0])
  await results.getByRole('button', { name: 'Nom, ticket, dossier ou poste' }).click()
  await page.keyboard.type('QUAZTREB')
  await shot(page, 'search-phone')
  await page.keyboard.press('Enter')
  await page.getByRole('link', { name: border.twice.name }).first().waitFor()
  assert.deepEqual(wrong, [])
})

test('a keeper, a supervisor and an auditor each find what they may see', { skip: missing && `missing ${missing}` }, async (t) => {
  const border = await openBorder(t)
  const edge = await Cluster.joinAsPost(border.home, 'kidira', border.home.nodes[0].partners, { comparesFaces: false })
  t.after(() => edge.close())
  const { page: desk } = await border.seat('a.diop', 'officer')
  const entry = (await border.search(desk, border.plain)).candidates[0].entry_id
  const { id, stop } = await border.refer(desk)
  const shortNumber = `№ ${entry.slice(-6)}`
  async function seat(login, role) {
    const { page, wrong } = await border.seat(login, role, { viewport: windows[1], hasTouch: false })
    t.after(() => assert.deepEqual(wrong, []))
    const results = page.getByRole('banner').getByRole('search')
    async function ask(words, choice) {
      await results.getByRole('searchbox').fill(words)
      await page.keyboard.press('Enter')
      if (choice) await results.getByRole('button', { name: choice }).click()
    }
    return { page, results, ask }
  }

  const keeper = await seat('k.fall', 'keeper')
  const day = (years) => `${new Date().getUTCFullYear() + years}-01-01`
  const report = await post(keeper.page, 'documents', {
    type: 'passport', issuer: 'SEN', number: 'S61937204', status: 'stolen', reported: day(-1), reference: 'PV 9/26', specimen: true,
    keep_until: `${day(2)}T00:00:00Z`,
  })
  await keeper.ask(stop.ticket)
  await keeper.page.waitForURL(`**/#/entries/${entry}`)
  await keeper.ask(stop.ticket === '000-000' ? '111-111' : '000-000')
  await keeper.results.getByText('Aucun contrôle récent').waitFor()
  await keeper.ask('S61937204', /Document signalé S61937204/)
  await keeper.page.waitForURL(`**/#/documents/${report.id}`)
  await keeper.ask('Rosso')
  await keeper.results.getByRole('button', { name: `№ ${stop.ticket}` }).waitFor()
  await shot(keeper.page, 'search-keeper')
  // A short number that is all digits might be a ticket, so the list is offered first.
  await keeper.ask(shortNumber, /^\d+$/.test(entry.slice(-6)) && /dans les fiches/)
  await keeper.page.getByRole('link', { name: border.plain.name }).first().waitFor()
  assert.equal(await keeper.page.getByRole('link', { name: border.twice.name }).count(), 0)

  const supervisor = await seat('f.sarr', 'supervisor')
  await supervisor.ask('Kidira', 'Poste kidira')
  await supervisor.page.getByRole('heading', { name: 'kidira', level: 1 }).waitFor()

  const auditor = await seat('a.sy', 'auditor')
  await auditor.ask(stop.ticket)
  await auditor.page.waitForURL(`**/#/second/${id}`)
  await auditor.ask('Rosso')
  await auditor.results.getByRole('button', { name: `№ ${stop.ticket}` }).waitFor()
  await shot(auditor.page, 'search-auditor')
  await auditor.ask(shortNumber, /la personne ou l’affaire/)
  const sought = auditor.page.getByLabel('Personne ou affaire')
  assert.equal(await sought.inputValue(), shortNumber)
  await auditor.page.getByLabel('Motif').fill('plainte 12/2027')
  for (const words of [shortNumber, stop.ticket]) {
    await sought.fill(words)
    const answered = auditor.page.waitForResponse('**/v1/audit/searches')
    await sought.press('Enter')
    assert.deepEqual((await (await answered).json()).entries.map((one) => one.id), [entry])
    await auditor.page.getByRole('heading', { name: shortNumber }).waitFor()
  }
})
