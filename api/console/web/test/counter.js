// The desk on a small phone: typing, second taps, warnings and killed tabs.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot } from './browser.js'
import { expectUncovered, inspect, phone, smallest } from './sizes.js'
import { makeZone, openDesk, passports, scan } from './wedge.js'
import { fr, password, seated, until, wantedEntry, world } from './world.js'

const findButton = (page, name) => page.getByRole('button', { name, exact: true })
const waitForHeading = (page, name) => page.getByRole('heading', { name }).waitFor()
const listRecords = (page, { id }) =>
  page.evaluate(async (id) => (await (await fetch(`/v1/adjudications?entry_id=${id}`)).json()).items, id)

test('the header is one line for every role, and the page forbids translation', async () => {
  for (const role of ['officer', 'supervisor', 'administrator']) {
    const { page, context } = await seated(`the.${role}`, { role })
    for (const size of [...smallest, phone]) {
      await page.setViewportSize(size)
      assert.ok((await page.getByRole('banner').boundingBox()).height <= 48, `${role} at ${size.width}`)
      await expectUncovered(page, findButton(page, 'Menu'))
    }
    assert.equal(await page.locator('main').evaluate((main) => main.translate), false)
    await context.setOffline(true)
    await page.getByText('Poste injoignable').waitFor()
    assert.match(await page.getByRole('banner').getByRole('status').innerText(), /^Poste injoignable depuis [^.]+$/)
    await shot(page, `counter-outage-${role}`)
    await context.close()
  }
})

test('a typed card takes four taps and no scrolling', async () => {
  const { page, context, wrong, searches } = await openDesk({ viewport: phone })
  async function tap(target, text = '') {
    await expectUncovered(page, target)
    // The driver's own tap would scroll.
    await target.and(page.locator(':not([aria-disabled=true])')).waitFor()
    const { x, y } = await target.boundingBox()
    await page.touchscreen.tap(x + 20, y + 20)
    await page.keyboard.type(text, { delay: 70 })
    assert.equal(await page.evaluate(() => scrollY), 0)
  }
  await tap(page.locator('#name'), 'Xavier Quintrell')
  await tap(page.locator('#day'), '23041971K4071')
  await expectUncovered(page, page.locator('#number'))
  await tap(findButton(page, fr.search))
  await waitForHeading(page, 'Aucune piste')
  await shot(page, 'counter-none')
  await tap(findButton(page, 'Voyageur suivant'))
  const [{ birth, documents }] = await searches()
  assert.deepEqual([birth, documents], [{ date: '1971-04-23' }, [{ number: 'K4071' }]])

  const type = async (keys) => {
    for (const key of keys) await page.keyboard.press(key === '\t' ? 'Tab' : key)
  }
  const paste = (text) => page.keyboard.insertText(text)
  for (const [enter, text, date] of [
    [type, '230471', '1971-04-23'], [type, '3/4/05', '2005-04-03'], [type, '23/04/1971', '1971-04-23'],
    [type, '23\t04\t1971', '1971-04-23'], [paste, '23041971', '1971-04-23'], [paste, '23.04.71', '1971-04-23'],
    [type, '00/00/1984', '1984'], [type, '00031984', '1984-03'], [type, '1984', '1984'], [paste, '2000', '2000'],
  ]) {
    await page.locator('#name').fill('Xavier Quintrell')
    await page.locator('#day').tap()
    await enter(text)
    await page.keyboard.press('Enter')
    await findButton(page, 'Voyageur suivant').tap()
    assert.equal((await searches()).at(-1).birth.date, date, text)
  }
  await inspect(page, 'counter-form')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a second tap does not act on an unread result', async () => {
  const { page, context } = await openDesk({ viewport: phone, clock: true })
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 30_000))
  const main = page.locator('.lead .go .main')
  async function tapEarlyAndLate(label) {
    await main.getByText(label).waitFor()
    await page.clock.runFor(700)
    await main.tap({ force: true })
    assert.deepEqual(await main.allInnerTexts(), [label])
    await page.clock.runFor(400)
    await main.tap()
  }
  await page.locator('#name').fill('Aminata Keita-Specimen')
  await page.locator('#day').fill('02031991')
  await findButton(page, fr.search).tap()
  await tapEarlyAndLate('Envoyer en deuxième ligne')
  await tapEarlyAndLate('Voyageur suivant')
  await page.locator('#name').fill('Xavier Quintrell')
  await findButton(page, fr.search).tap()
  await tapEarlyAndLate('Voyageur suivant')
  await waitForHeading(page, fr.form)
  await context.close()
})

test('danger and a stolen document stay in sight, and the same traveller’s new lead joins his ticket', async () => {
  await world.cluster.entry({
    action: 'arrest', names: [{ kind: 'primary', full: 'Ismaila XORBANE' }], births: [{ date: '1981-06-09' }], warnings: ['armed'],
    contact: 'Brigade de Rosso, 800 00 17', documents: [{ type: 'passport', number: 'B20481937', issuer: 'UTO', status: 'stolen' }],
  })
  const { page, context, wrong } = await openDesk({ viewport: phone })
  const showPassport = (number) => scan(page, makeZone('XORBANE<<ISMAILA', number, { born: '810609' }).join('\n'))
  async function expectWarnings(name, ...texts) {
    await page.locator('.lead .go .main[aria-disabled=false]').waitFor()
    for (const size of smallest) {
      await page.setViewportSize(size)
      await shot(page, `counter-${name}-${size.height}`)
      for (const text of ['Peut être armé', ...texts]) await expectUncovered(page, page.locator('.lead .mark', { hasText: text }))
      for (const button of await page.locator('.lead .go button').all()) await expectUncovered(page, button)
    }
  }
  await showPassport('B20481937')
  await expectWarnings('lead', 'Document perdu ou volé')
  await page.getByRole('button', { name: /deuxième ligne/i }).tap() // This fails if two buttons refer.
  const ticket = await page.locator('.outcome .sent b').innerText()
  await expectWarnings('sent', 'Document perdu ou volé')

  await world.cluster.vigie(
    'document', 'add', 'S61937204', '--issuer', 'UTO', '--status', 'stolen', '--reported', '2026-03-01', '--reference', 'SPECIMEN')
  await showPassport('S61937204')
  await page.getByText('Est-ce le même').waitFor()
  await expectWarnings('same', 'Document signalé, non vérifié')
  await page.locator('.finding').getByText(/Document signalé.*S61937204/).waitFor()
  await inspect(page, 'counter-same')
  const [response] = await Promise.all([page.waitForResponse('**/v1/adjudications'), page.getByRole('button', { name: ticket }).tap()])
  assert.equal(`№ ${(await response.json()).stop.ticket}`, ticket)
  await page.locator('.lead .go .main', { hasText: 'Voyageur suivant' }).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a lead survives a killed tab, and the device holds nothing of the traveller', async () => {
  const office = await seated('the.supervisor', { role: 'supervisor' })
  const { page, context } = await openDesk({ viewport: phone })
  await scan(page, passports.wanted)
  await waitForHeading(page, fr.lead)
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /wxohalt|zerbinetta|R55120983|1974-08/i)
  async function openTab() {
    const tab = await context.newPage()
    await tab.goto(world.url)
    await tab.getByLabel(fr.password, { exact: true }).fill(password)
    await findButton(tab, 'Déverrouiller').tap()
    await waitForHeading(tab, fr.form)
    return tab
  }
  const listKept = (tab) => tab.evaluate(() => Object.keys(localStorage).flatMap((key) => /^(\w+):/.exec(key)?.[1] ?? []))
  const beside = await openTab()
  assert.deepEqual(await listKept(beside), ['open'], 'a living tab keeps its lead')
  await beside.close()

  const crashed = page.waitForEvent('crash')
  const wire = await context.newCDPSession(page)
  wire.send('Page.crash').catch(() => {})
  await crashed
  const tab = await openTab()
  await until(async () => (await listRecords(office.page, wantedEntry))[0]?.attention === 'skipped', 'the supervisor was not told')
  await accessible(tab, 'after a killed tab')
  await shot(tab, 'counter-killed')
  await tab.locator('.stranded .main').tap()
  await until(async () => !(await listKept(tab)).length, 'the lead stays on the device')
  assert.deepEqual((await listRecords(office.page, wantedEntry)).map((record) => record.steps.length), [1])
  await context.close()
  await office.context.close()
})
