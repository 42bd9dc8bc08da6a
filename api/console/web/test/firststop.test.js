// The first window of a stop has the order, the step reached, the comparison, and the verdicts or the next measure.
// size: large
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { openBorder, post } from './border.js'
import { accessible, program, shot } from './browser.js'
import { binary, portraits } from './cluster.js'
import { checkFirstWindow, windows } from './firstwindow.js'
import { another, findBanner, findRow, findStop, findVerdict } from './stop.js'

const missing = [program, binary, ...portraits].find((file) => !existsSync(file))
const confirmed = { verdict: 'confirmed', grounds: ['fingerprints'] }

test('the first window of a stop', { skip: missing && `missing ${missing}` }, async (t) => {
  const border = await openBorder(t)
  const seats = [await border.seat('a.diop', 'officer'), await border.seat('k.ndao', 'supervisor'), await border.seat('b.sy', 'supervisor')]
  const [desk, page, colleague] = seats.map((seat) => seat.page)
  await colleague.evaluate(() => (location.hash = '#/guide'))
  const stop = findStop(page)
  const findButton = (name) => page.getByRole('button', { name, exact: true })
  const visit = (at) => page.evaluate((at) => (location.hash = `#/${at}`), at)
  const read = async (id) => (await page.request.get(`${border.home.url()}/v1/adjudications/${id}`)).json()

  async function look(name) {
    for (const size of windows) {
      await page.setViewportSize(size)
      await shot(page, `stop-${name}-${size.width}`)
    }
    await accessible(page, name)
  }

  async function refer(traveller) {
    await border.search(desk, traveller)
    const { stop: { record_id: id, ticket } } = await border.refer(desk)
    await desk.getByRole('button', { name: 'Voyageur suivant' }).click()
    await visit(`second/${id}`)
    await stop.getByText(ticket).waitFor()
    return { id, ticket }
  }

  async function confirmTwice({ id }) {
    for (const seated of [page, colleague]) await post(seated, `adjudications/${id}/verdicts`, confirmed)
  }

  const listParts = (words, order, step) => [
    stop.getByRole('heading', { level: 2 }),
    stop.getByText(words['card.warning.armed']),
    findBanner(page, words[order]),
    stop.getByRole('list', { name: words['steps'] }).locator('[aria-current=step]', { hasText: words[step] }),
    stop.getByRole('button', { name: words['photo.title'] }),
    stop.getByRole('button', { name: words['lead.reference'] }),
    stop.getByRole('row', { name: new RegExp(`^${words['sides.face']}`) }),
    stop.getByRole('row', { name: new RegExp(`^${words['zone.name']} `) }),
  ]
  const checkComparison = (name, listMore = () => []) => checkFirstWindow(page, `stop-${name}`, (words, _, size) => [
    ...listParts(words, 'order.compare', 'step.compare'),
    stop.getByRole('table'),
    ...(size.width > 360 ? [stop.getByRole('group', { name: words['verdict.title'] })] : []),
    ...listMore(words),
  ])
  let wanted, namesake, twice

  await t.test('an empty queue says what will appear', async () => {
    await visit('second')
    await page.getByText('Personne n’attend').waitFor()
    await look('empty')
  })
  await t.test('desk and second line name the alias that matched, and a birth that is a year off', async () => {
    const [alias, year] = [`alias...${border.plain.alias}`, 'même jour, 1 an d\'écart']
    const listRows = (at) => [`^Nom .*${alias}.*Concorde`, `1985.*1984.*${year}.*Proche`]
      .map((name) => at.getByRole('row', { name: new RegExp(name, 'i') }))
    await border.search(desk, { ...border.plain, name: border.plain.alias, birth: '1985-05-14' })
    await checkFirstWindow(desk, 'desk-alias', (words, code, size) => {
      const lines = [`Concorde.: nom \\(${alias}`, `Proche.: date de naissance \\(${year}`].map((text) => desk.getByText(new RegExp(text)))
      const told = size.width > 360 ? listRows(desk) : lines
      return [desk.getByText(words['action.arrest']).first(), desk.getByText('+221 33 800 00 00'), ...(code === 'fr' ? told : [])]
    })
    const { id } = await border.refer(desk)
    await desk.getByRole('button', { name: 'Voyageur suivant' }).click()
    await visit(`second/${id}`)
    for (const row of listRows(stop)) await row.waitFor()
    await checkComparison('alias')
    await findButton(another).click()
    await page.getByLabel('Empreintes').check()
    await findButton('Enregistrer le verdict').click()
    await findButton('Éviter un futur arrêt à tort').click()
    await page.getByText('Sans document, c’est impossible').waitFor()
    await look('clearance')
  })
  await t.test('a plain lead', async () => {
    wanted = await refer(border.plain)
    await checkComparison('lead')
    assert.equal(await stop.locator('.main').count(), 0, 'the screen suggests no verdict')
  })
  await t.test('a different face', async () => {
    namesake = await refer({ ...border.plain, photo: border.strangerPhoto })
    await stop.getByRole('row', { name: /Visage différent.*Diffère/ }).waitFor()
    await checkComparison('face')
  })
  await t.test('on a laptop each face is 280 px wide, and both are enlarged side by side', async () => {
    const measureFaces = (within) => within.getByRole('button', { name: /^Photo d/ }).evaluateAll((faces) => faces.map((face) => {
      const { width, top } = face.getBoundingClientRect()
      return { width, top }
    }))
    for (const [within, least, open] of [[stop, 280], [page.getByRole('dialog'), 500, 'Agrandir côte à côte']]) {
      if (open) await findButton(open).click()
      const [traveller, listed] = await measureFaces(within)
      assert.ok(traveller.width >= least, `a face is ${traveller.width} px wide`)
      assert.deepEqual(listed, traveller)
    }
    await shot(page, 'stop-enlarged')
    await accessible(page, 'enlarged faces')
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  })
  await t.test('a partner’s entry', async () => {
    await refer(border.foreign)
    await checkComparison('partner', () => [stop.getByRole('region').getByText(/MLI|Mali/).first()])
  })
  await t.test('two warrants', async () => {
    twice = await refer(border.twice)
    await checkComparison('warrants', (words) => [stop.getByText(words['card.warrants'].replace('{n}', '2'))])
  })
  await t.test('the keyboard alone denies a hit on both warrants, although the second request fails once', async () => {
    await confirmTwice(twice)
    await findButton('Noter l’interpellation').waitFor()
    await look('measure')
    const refusal = { status: 507, headers: { 'Cache-Control': 'no-store' }, json: { status: 507, code: 'disk_full' } }
    const reopens = (route) => route.request().postDataJSON().verdict === 'possible'
    await page.route('**/verdicts', (route) => (reopens(route) ? route.continue() : route.fulfill(refusal)))
    for (const key of ['Alt+3', 'Space', 'Enter']) await page.keyboard.press(key)
    await page.getByText('votre verdict n’est pas enregistré').waitFor()
    await findBanner(page, 'Comparez').waitFor()
    await look('half-denied')
    await page.unroute('**/verdicts')
    await findButton('Enregistrer le verdict').press('Enter')
    await findVerdict(page, 'Autre personne').waitFor()
    const { attention, stop: { leads } } = await read(twice.id)
    assert.deepEqual(leads.map((lead) => lead.status), ['not_same_person', 'not_same_person'])
    assert.equal(attention, 'dismissed', 'another supervisor reviews it')
    await page.getByRole('tab', { selected: true }).press('ArrowLeft')
    await page.getByRole('tabpanel', { name: 'Papiers du voyageur' }).waitFor()
  })
  await t.test('a prisoner', async () => {
    await visit(`second/${wanted.id}`)
    await confirmTwice(wanted)
    await findButton('Noter l’interpellation').click()
    await findButton('Noter cette suite').click()
    await checkFirstWindow(page, 'stop-prisoner', (words) => [
      ...listParts(words, 'order.hand_over', 'step.handover'),
      findButton(words['follow.do.handed_over']),
      findButton(words['verdict.not_same_person']),
    ])
    assert.deepEqual(await stop.locator('.main').allInnerTexts(), ['Remettre à une autorité'])
    await findButton('Autres actions').press('Enter')
    assert.equal(await stop.getByText('Noter l’interpellation').count(), 0)
    await look('menu')
    await page.keyboard.press('Escape')
    assert.equal(await findButton('Autres actions').and(page.locator(':focus')).getAttribute('aria-expanded'), 'false')
  })
  await t.test('another traveller who is held as the same person is shown with his face, and the namesake is freed', async () => {
    await findRow(page, namesake.ticket).click()
    const other = stop.getByRole('link', { name: new RegExp(`autre voyageur.*${wanted.ticket}`) })
    await other.locator('img').waitFor()
    await confirmTwice(namesake)
    await post(page, `adjudications/${namesake.id}/follow-ups`, { measure: 'arrested' })
    await findBanner(page, 'Deux voyageurs').waitFor()
    assert.equal(await other.getAttribute('href'), `#/second/${wanted.id}`)
    await look('twice')
    await findButton(another).click()
    await page.getByLabel('Empreintes').check()
    await findButton('Enregistrer le verdict').click()
    await findBanner(page, 'Relâchez').waitFor()
    await page.emulateMedia({ colorScheme: 'dark' })
    await look('release-dark')
  })
  await t.test('a record keeps its shape while it loads, and one that fails is asked for again', async () => {
    // The screen also reads again by itself when the stop changes, so every reading fails until the button is pressed.
    await page.evaluate(() => addEventListener('click', () => (globalThis.isPressed = true), { capture: true }))
    let fail
    const failing = new Promise((ok) => (fail = ok))
    await page.route(`**/adjudications/${wanted.id}`, async (route) => {
      await failing
      await ((await page.evaluate(() => globalThis.isPressed)) ? route.continue() : route.abort())
    })
    await visit(`second/${wanted.id}`)
    await page.locator('.placeholder').first().waitFor()
    await look('loading')
    fail()
    await page.getByText('Le poste ne répond pas').waitFor()
    await look('failed')
    await findButton('Réessayer').click()
    await findButton('Remettre à une autorité').waitFor()
    await page.unrouteAll({ behavior: 'wait' })
  })
  assert.deepEqual(seats.flatMap((seat) => seat.wrong), [])
})
