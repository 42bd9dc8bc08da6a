// The search box of the header finds a ticket, a traveller, a post and a case, by the keyboard alone.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { openBorder } from './border.js'
import { accessible, program, shot } from './browser.js'
import { binary, portraits } from './cluster.js'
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
