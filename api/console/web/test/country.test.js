// Every page of the office in every role, on a country of real nodes. A keeper closes a case, and a server dies.
// size: large
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { accessible, fits, program, shot, visit } from './browser.js'
import { binary, portraits } from './cluster.js'
import { openCountry } from './country.js'
import { expectWhole } from './firstwindow.js'
import { findHappenings, findStatus, findTasks, openList } from './person.js'
import { laptop } from './sizes.js'
import { openTab } from './stop.js'

const missing = [program, binary, ...portraits].find((file) => !existsSync(file))
const measureHeight = (page) => page.evaluate(() => document.documentElement.scrollHeight)

/** Opens every screen that a role is offered, and every tab of it. Fails on a page that is too high, and on a refused request. */
async function walk(page, role, further) {
  const refused = []
  let pending = 0
  const isRead = (request) => request.url().includes('/v1/') && !request.url().includes('/stream')
  page.on('request', (request) => isRead(request) && pending++)
  for (const end of ['requestfinished', 'requestfailed']) page.on(end, (request) => isRead(request) && pending--)
  page.on('response', (answer) => answer.status() === 403 && refused.push(answer.url()))

  async function inspect(name) {
    await page.locator('main h1').first().waitFor()
    do await page.evaluate(() => new Promise((ok) => requestAnimationFrame(() => requestAnimationFrame(ok))))
    while (pending > 0)
    assert.ok(await measureHeight(page) <= 3 * laptop.height, `${name} is too high for the ${role}`)
    assert.doesNotMatch(await page.locator('main').innerText(), /[▲✓✕●←]/, name)
    await shot(page, `country-${role}-${name.replace(/\W+/g, '-')}`, { fullPage: true })
    // The other roles see parts of these pages.
    if (role === 'administrator' || name === 'today') await accessible(page, `${name} as the ${role}`)
  }

  const links = page.getByRole('navigation').getByRole('group', { name: /Aujourd|Liste|Pays/ }).getByRole('link')
  await links.first().waitFor()
  const screens = await links.evaluateAll((all) => all.map((link) => link.hash.slice(2)))
  for (const address of [...screens, ...further.filter((one) => screens.includes(one.split('/')[0]))]) {
    await visit(page, 'password') // So the page that is waited for is not the one before.
    await page.locator('main.office').waitFor({ state: 'detached' })
    await visit(page, address)
    await page.locator('main.office').waitFor()
    await inspect(address.replace(/SEN-.*/, 'person'))
    for (const name of (await page.getByRole('tab').allInnerTexts()).slice(1)) {
      await page.getByRole('tab', { name, exact: true }).click()
      await inspect(`${address.replace(/SEN-.*/, 'person')} ${name}`)
    }
  }
  assert.deepEqual(refused, [], `the console offers the ${role} what the node refuses`)
}

test('the office of a whole country', { skip: missing && `missing ${missing}` }, async (t) => {
  const { home, seats, pages, wanted, arrest, refer } = await openCountry(t)
  const { keeper, administrator } = pages
  await arrest()
  await refer(portraits[3])

  await t.test('each role starts on Today, and every page that it is offered works', async () => {
    const further = [`entries/${wanted.first.id}`, 'entries/state', 'entries/due', 'nodes/post/kidira', 'partners/MLI']
    for (const role of ['supervisor', 'keeper', 'auditor', 'administrator']) {
      await pages[role].getByRole('heading', { name: 'Aujourd’hui', level: 1 }).waitFor()
      await walk(pages[role], role, further.filter((one) => one !== 'entries/due' || role !== 'supervisor'))
    }
  })

  await t.test('help opens at the part that explains the page', async () => {
    await visit(keeper, 'imports')
    await keeper.getByRole('link', { name: 'Aide sur cette page' }).click()
    await expectWhole(keeper.getByRole('heading', { name: 'Importer un tableur' }), 'the guide')
    await accessible(keeper, 'the guide')
  })

  await t.test('the list has one row for a man with two warrants, and a filter by country', async () => {
    await openList(keeper)
    const row = keeper.getByRole('row', { name: wanted.name })
    await row.getByText(/RP 112.2025/).waitFor()
    assert.match(await row.innerText(), /RP 340.2026/)
    await keeper.getByText('1–3 sur 3').waitFor()
    assert.equal(await measureHeight(keeper), laptop.height)
    await keeper.getByLabel('Pays signalant').selectOption('MLI')
    await keeper.getByText('1–1 sur 1').waitFor()
    await keeper.getByRole('link', { name: /VZOTHER/ }).waitFor()
  })

  await t.test('Today shows a dead server and the prisoner in its first window, and the header says so everywhere', async () => {
    await visit(administrator, 'today')
    await home.stop(1, 'SIGKILL')
    const country = administrator.getByRole('region', { name: 'Le pays' })
    await expectWhole(country.getByRole('link', { name: /dakar-2 Ne répond pas/ }), 'the dead server')
    await expectWhole(country.getByText(/1 retenu/), 'the prisoner')
    await expectWhole(findTasks(administrator).getByRole('link', { name: /dakar-2 ne répond pas.*Une panne de plus/ }), 'its task')
    assert.equal(await findTasks(administrator).getByRole('link', { name: /kidira/ }).count(), 1, 'a post with two problems is one task')
    assert.equal(await measureHeight(administrator), laptop.height)
    await fits(administrator, 'Today')
    await openList(administrator)
    await administrator.getByRole('banner').getByRole('link', { name: /1 serveur et 2 postes en difficulté/ }).waitFor()
  })

  await t.test('a keeper follows the case from Today, and closes both warrants', async () => {
    await visit(keeper, 'today')
    await findTasks(keeper).getByRole('link', { name: wanted.name }).click()
    await findHappenings(keeper).filter({ hasText: /attend[^]*Visage différent/ }).waitFor()
    const findable = keeper.getByRole('region', { name: /trouvée/ })
    await findable.getByText('Oui, par une bonne photo').waitFor()
    await findable.getByText(/2 postes sur 2.*Mali/).waitFor()
    await fits(keeper, 'the person')
    await openTab(keeper, 'Partage')
    await keeper.getByText('kidira, moussala').waitFor()
    await openTab(keeper, 'Aperçu')
    const dialog = keeper.getByRole('dialog')
    for (const left of [2, 1]) {
      await keeper.getByText('2 mandats attendent').waitFor({ state: left === 2 ? 'visible' : 'detached' })
      await keeper.getByRole('button', { name: /^Clore le mandat/ }).click()
      await dialog.getByText('Une personne est retenue').waitFor()
      assert.equal(await dialog.getByText('trop ancienne').count(), 0, 'Mali learns that the entry ends')
      await dialog.getByRole('button', { name: /^Personne interpellée/ }).click()
      await keeper.keyboard.type('Mandat exécuté')
      await keeper.keyboard.press('Enter')
      await dialog.waitFor({ state: 'detached' })
    }
    await findStatus(keeper, 'Retirée').waitFor()
    await findable.getByText('Aucun de ses mandats').waitFor()
  })

  assert.deepEqual(Object.values(seats).flatMap((seat) => seat.wrong), [])
})
