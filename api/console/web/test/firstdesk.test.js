// The first window of the desk has the answer, both faces, the dangers, what differs, the reason, the measure and the owner.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { binary, portraits } from './cluster.js'
import { program } from './browser.js'
import { checkFirstWindow, windows } from './firstwindow.js'
import { openBorder } from './border.js'

const missing = [program, binary, ...portraits].find((file) => !existsSync(file))

test('the first window of the desk', { skip: missing && `missing ${missing}` }, async (t) => {
  const border = await openBorder(t)
  const { page, wrong } = await border.seat('a.diop', 'officer')
  const main = page.getByRole('main')
  const listLead = (words, lead, code) => [
    page.getByRole('heading', { level: 1 }),
    main.getByText(words['card.warning.armed']),
    main.getByRole('heading', { name: lead.candidates[0].names[0].full }),
    main.getByRole('button', { name: words['photo.title'] }),
    main.getByRole('button', { name: words['lead.reference'] }),
    main.getByText(lead.candidates[0].rule.text[code].slice(0, 20)),
    main.getByText(words['action.arrest']).first(),
    main.getByText(lead.candidates[0].contact),
    main.getByText(lead.candidates[0].origin.authority).first(),
  ]
  const check = async (name, lead, listMore = () => []) => {
    await checkFirstWindow(page, name, (words, code) => [...listLead(words, lead, code), ...listMore(words, code)])
  }
  const goOn = async () => {
    await page.getByRole('button', { name: 'Voyageur suivant' }).click()
    await page.getByRole('button', { name: 'Continuer quand même' }).click()
  }
  const findDoubt = (lead) => lead.candidates[0].person.lines.find(({ side }) => side === 'against').text

  await t.test('a plain lead', async () => {
    await check('lead', await border.search(page, border.plain))
    await goOn()
  })
  await t.test('a different face', async () => {
    const lead = await border.search(page, { ...border.plain, photo: border.strangerPhoto })
    await check('face', lead, (_, code) => [main.getByText(findDoubt(lead)[code])])
    await goOn()
  })
  await t.test('two warrants', async () => {
    const lead = await border.search(page, border.twice)
    await check('warrants', lead, (words) => [main.getByText(words['action.refuse'])])
    await goOn()
  })
  await t.test('a partner’s entry', async () => {
    await check('partner', await border.search(page, border.foreign), () => [main.getByText('(Mali)')])
    await goOn()
  })
  await t.test('a prisoner, and then another traveller under the order to release him', async () => {
    const lead = await border.search(page, border.plain)
    const record = await border.arrest(page)
    await checkFirstWindow(page, 'prisoner', (words) => [
      page.getByRole('heading', { level: 1 }),
      main.getByText(words['card.warning.armed']),
      main.getByRole('button', { name: words['photo.title'] }),
      main.getByRole('button', { name: words['lead.reference'] }),
      main.getByText(lead.candidates[0].contact),
    ])
    await page.setViewportSize(windows[0])
    await page.getByRole('button', { name: 'J’ai lu' }).click()
    await page.getByRole('button', { name: 'Voyageur suivant' }).click()

    const next = await border.search(page, border.foreign)
    await border.home.vigie('entry', 'withdraw', record.entry_id, '--kind', 'lifted', '--reason', 'Mandat levé')
    const line = page.getByRole('button', { name: new RegExp(`${border.plain.name}, №.${record.stop.ticket}`) })
    await check('order', next, () => [line])
    assert.ok((await line.boundingBox()).height < 50, 'the order about the other traveller is one line')
    await line.click()
    await page.getByRole('button', { name: 'J’ai lu' }).click()
    await line.waitFor({ state: 'detached' })
  })
  assert.deepEqual(wrong, [])
})
