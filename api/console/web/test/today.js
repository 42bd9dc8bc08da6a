import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, shot, sizes } from './browser.js'
import { en, fr, pt } from './catalogue.js'
import { findTasks } from './person.js'
import { laptop, phone } from './sizes.js'
import { seated, until, wanted, wantedEntry, world } from './world.js'

const officer = await seated('jour.agent')
const { page, wrong } = await seated('jour.chef', { role: 'supervisor', viewport: sizes.desktop })
const findCountry = (on = page) => on.getByRole('region', { name: 'Le pays' })
const open = (name) => page.getByRole('navigation').getByRole('link', { name }).click()
const refresh = () => page.getByRole('button', { name: 'Actualiser' }).click()
const readTotals = async () => (await page.getByRole('heading', { level: 2 }).allInnerTexts()).map((text) => text.replace(/.*·|\s/g, ''))

async function post(as, path, data) {
  const answer = await as.request.post(world.url + path, { data, headers: { Origin: world.url } })
  assert.ok(answer.ok(), await answer.text())
  return answer.status() === 204 ? null : answer.json()
}
async function search(full) {
  const lead = await post(officer.page, '/v1/match', { names: [{ full }], purpose: 'test', reason: 'browser test' })
  return { receipt: lead.receipt, entry_id: lead.candidates[0]?.entry_id }
}

test('a supervisor opens on the day’s exact figures, who waits and what needs attention', async () => {
  const confirmed = { verdict: 'confirmed', grounds: ['fingerprints'] }
  await world.cluster.vigie('entry', 'edit', wantedEntry.id, '--set', 'specimen=false') // A specimen would be counted apart.
  for (let hits = 0; hits < 2; hits++) {
    const { id } = await post(officer.page, '/v1/adjudications', { ...(await search(wanted)), ...confirmed })
    await post(page, `/v1/adjudications/${id}/verdicts`, confirmed)
  }
  const waiting = await post(officer.page, '/v1/adjudications', { ...(await search(wanted)), verdict: 'possible' })
  const { receipt, entry_id } = await search(wanted)
  await post(officer.page, '/v1/skipped-leads', { receipt, entry_ids: [entry_id] })
  await search('Quirinella Wxowatch')

  await page.goto(world.url)
  await page.getByRole('link', { name: /Contrôles, 24 h 5 3 en 2e ligne/ }).waitFor()
  await findCountry().getByText(/2 retenus.*1 en attente/).waitFor()
  const cards = findTasks(page).getByRole('link')
  await cards.filter({ hasText: fr['attention.skipped'] }).waitFor()
  const groups = await cards.evaluateAll((all) => all.map((card) => card.dataset.group))
  assert.deepEqual(groups, ['held_twice', 'held_twice', 'waiting', 'waiting', 'review'])
  const link = cards.filter({ hasText: waiting.stop.ticket })
  assert.equal(await link.getAttribute('href'), `#/second/${waiting.id}`)
  assert.match(await link.innerText(), /Rosso · \d+.min/)
  await accessible(page, 'today')
  await shot(page, 'today-supervisor', { fullPage: true })
  await page.getByRole('link', { name: 'Par poste' }).click()
  await page.getByRole('row', { name: 'Rosso 5 4 3 2' }).waitFor()
  assert.deepEqual(await readTotals(), ['5', '4', '3', '2'])
  await accessible(page, 'the day by post')
})

test('an administrator sees a key that ends, and confirms the date of a clock in doubt with one tap', async () => {
  const { page: admin } = await seated('jour.horloge', { role: 'administrator' })
  await post(admin, '/v1/keys', { label: 'borne', role: 'officer', expires_at: new Date(Date.now() + 86_400_000).toISOString() })
  // The released program's clock can't be shifted, so the doubt is added to its answers.
  const words = { fr: 'Texte du serveur.', en: '', pt: '' }
  let doubt = { machine: '2099-03-14T12:00:00Z', trusted: new Date().toISOString(), advice: words, remedy: words }
  const me = await (await admin.request.get(`${world.url}/v1/me`)).json()
  await admin.route('**/v1/me', (route) => route.fulfill({ json: { ...me, stamp: { ...me.stamp, clock_doubt: doubt } } }))
  await admin.route('**/v1/clock', (route) => route.fulfill({ json: { entries_ending: 3, clock_doubt: doubt } }))
  await admin.goto(world.url)
  await findTasks(admin).getByText(/"borne" expire le/).waitFor()
  await findTasks(admin).getByText('vigie backup').waitFor()
  const question = admin.getByRole('region', { name: /samedi 14 mars 2099/ })
  assert.match(await question.innerText(), /3 fiches prendront fin[^]*Cet appareil indique/)
  await admin.getByText(/est douteuse/).waitFor()
  await accessible(admin, 'clock in doubt')
  await shot(admin, 'today-clock', { fullPage: true })
  await question.getByRole('button').click()
  await question.getByText('La date du serveur a changé').waitFor()

  doubt.machine = new Date().toISOString()
  await admin.reload()
  admin.on('response', (answer) => answer.url().endsWith('/clock/confirm') && answer.ok() && (doubt = undefined))
  await admin.getByRole('button', { name: fr['clock.confirm'] }).click()
  await admin.getByText(/est douteuse/).waitFor({ state: 'detached' })
  await admin.close()
})

test('two hits read 2 in a supervisor’s figures, and never 0 when rounded', async () => {
  await open('Rapports')
  const confirmed = page.getByRole('region', { name: fr['figures.title'] }).getByRole('cell').nth(2)
  assert.equal(await confirmed.innerText(), '2')
  await page.getByLabel(fr['figures.publish']).check()
  await page.getByText('≈ Chaque nombre est arrondi').waitFor()
  assert.equal(await confirmed.innerText(), '0–2')
  await shot(page, 'today-rounded')
})

test('a part that cannot be loaded says so, and the others stay', async () => {
  await page.route('**/v1/cluster', (route) => route.abort())
  await open('Aujourd’hui')
  await page.getByText(/Actualisation impossible.*date du \d/).waitFor()
  await page.getByRole('link', { name: /Contrôles, 24 h 5/ }).waitFor()
  await page.reload()
  await page.getByText('Chargement impossible').waitFor()
  await page.getByRole('link', { name: /Contrôles, 24 h 5/ }).waitFor()
  await page.unrouteAll()
})

test('an administrator has four sections and links to the remedies, where a supervisor is told whom to ask', async () => {
  const { page: admin, context } = await seated('jour.admin', { role: 'administrator', viewport: sizes.desktop })
  // These states take days to arise, so they are put into the node's answer.
  const status = await world.cluster.vigie('status')
  const makeTask = (code, subject, page, words) => ({ code, subject, page, level: 'warning', title: { fr: words, en: words, pt: words } })
  const tasks = [
    makeTask('partner_late', 'GMB', 'partners/GMB', 'GMB : liste en retard'),
    makeTask('entries_overdue', '', 'entries/due', '2 fiches à revoir'),
    makeTask('entries_never', '', 'entries/indistinct', '1 fiche ne peut pas donner de piste'),
  ]
  const json = { ...status, tasks }
  const headers = { 'Cache-Control': 'no-store' }
  for (const one of [admin, page]) await one.route('**/v1/cluster', (route) => route.fulfill({ json, headers }))
  await refresh()
  await findTasks(page).getByText(/Gambie.*en retard.*administrateur/).waitFor()
  assert.equal(await page.getByRole('link', { name: /Gambie/ }).count(), 0)
  await page.unrouteAll()

  await admin.goto(world.url)
  const findTarget = (name) => findTasks(admin).getByRole('link', { name }).getAttribute('href')
  assert.equal(await findTarget('Gambie'), '#/partners/GMB')
  assert.equal(await findTarget('1 fiche ne peut pas donner de piste'), '#/entries/indistinct')
  // The day's figures come last, and move the rows.
  await admin.getByRole('heading', { name: fr['today.by_hour'] }).waitFor()
  await admin.getByRole('link', { name: '2 fiches à revoir' }).click()
  await admin.getByRole('heading', { name: fr['due.title'] }).waitFor()
  await admin.goBack()
  await findCountry(admin).waitFor()
  assert.equal(await admin.getByRole('navigation').getByRole('group').count(), 4)
  assert.equal(await officer.page.getByRole('navigation').getByRole('group').count(), 0)
  const [sidebar, main] = [await admin.getByRole('navigation').boundingBox(), await admin.getByRole('main').boundingBox()]
  assert.deepEqual([main.x, main.x + main.width], [sidebar.width, sizes.desktop.width])
  await shot(admin, 'today-admin')
  for (const [language, words, viewport] of [['English', en, sizes.tablet], ['Português', pt, { width: 360, height: 640 }]]) {
    await admin.setViewportSize(viewport)
    for (const name of ['Menu', language, 'Menu']) await admin.getByRole('button', { name }).click()
    await admin.getByRole('heading', { name: words['nav.today'] }).waitFor()
    await fits(admin, language)
    await shot(admin, `today-${viewport.width}`, { fullPage: true })
  }
  await admin.getByRole('button', { name: pt['nav.more'], exact: true }).click()
  await accessible(admin, 'the sections on a phone')
  await shot(admin, 'today-sections')
  await context.close()
})

/** Puts edge posts and partners into the node's answers. The first post is silent, and the second partner sends by courier. */
async function simulateCountry(admin, posts, origins) {
  const formatAgo = (minutes) => new Date(Date.now() - minutes * 60_000).toISOString()
  const read = async (path) => (await admin.request.get(world.url + path)).json()
  const [status, day] = [await read('/v1/cluster'), await read('/v1/today')]
  const names = Array.from({ length: posts }, (_, i) => (i ? `poste-${i}` : 'Rosso'))
  // The others' contact lies ahead, so that it does not age however slow the test is.
  const items = names.map((name, i) => ({ name, state: 'joined', condition: 'ok', asked_at: formatAgo(i ? -5 : 185) }))
  const title = { fr: 'Rosso ne répond plus', en: '', pt: '' }
  const tasks = [{ code: 'post_silent', subject: 'Rosso', level: 'danger', title, page: 'nodes/post/Rosso' }]
  const partners = origins.map((origin, i) => ({ origin, age_ms: i === 1 ? 3 * 86_400_000 : 5000, verified_at: formatAgo(0) }))
  const answers = {
    'edge-posts?*': { items },
    cluster: { ...status, tasks, partners },
    today: { ...day, posts: names.map((post) => ({ ...day.all, post })) },
  }
  await admin.unrouteAll()
  for (const [path, json] of Object.entries(answers)) {
    await admin.route(`**/v1/${path}`, (route) => route.fulfill({ json, headers: { 'Cache-Control': 'no-store' } }))
  }
  await admin.goto(world.url)
  await findCountry(admin).getByRole('link', { name: /Rosso Injoignable depuis 3.heures/ }).waitFor()
  await admin.getByRole('heading', { name: fr['today.by_hour'] }).waitFor()
}

test('the picture has each link and last contact, and fills its space with 1 post as with 45', async () => {
  const { page: admin, context } = await seated('jour.admin', { role: 'administrator', viewport: laptop, hasTouch: false })
  const country = findCountry(admin)
  const neighbours = ['MLI', 'GMB', 'GIN', 'MRT', 'GNB']
  for (const [posts, partners, links, broken] of [[1, 2, 3, 2], [3, 3, 6, 2], [4, 2, 3, 1], [12, 2, 3, 1], [45, 5, 2, 0]]) {
    await admin.setViewportSize({ ...laptop, height: 840 }) // This leaves room for a wider typeface.
    await simulateCountry(admin, posts, neighbours.slice(0, partners))
    await country.getByRole('link', { name: /Gambie Liste d’il y a 3.jours/ }).waitFor()
    assert.equal(await country.getByRole('link', { name: /poste-\d+ En contact/ }).count(), posts - 1)
    const counts = [await country.locator('[data-linked]').count(), await country.locator('[data-linked=false]').count()]
    assert.deepEqual(counts, [links, broken])
    const [card, lastPost] = [await country.boundingBox(), await country.getByRole('listitem').last().boundingBox()]
    const gap = card.y + card.height - lastPost.y - lastPost.height
    assert.ok(gap > 0 && gap < 30, `${posts} posts end ${gap} px above the card's edge`)
    await accessible(admin, `${posts} posts`)
    await shot(admin, `today-${posts}-posts`)
    await admin.setViewportSize(phone)
    await fits(admin, `${posts} posts on a phone`)
    await shot(admin, `today-${posts}-posts-phone`, { element: country })
    await admin.emulateMedia({ colorScheme: posts === 1 || posts === 12 ? 'dark' : 'light' })
  }
  await context.close()
})

test('a node that is cut off is named, and what it may hold is not shown as 0', async () => {
  await world.cluster.ensureSecondNode()
  await world.cluster.stop(1)
  await until(async () => {
    await refresh()
    return findTasks(page).getByRole('link', { name: 'dakar-1 ne répond pas' }).count()
  }, 'the silent node is not named')
  await page.getByRole('banner').getByRole('link', { name: /serveurs? en difficulté/ }).waitFor()
  await accessible(page, 'today, cut off')
  await page.getByRole('link', { name: 'Par poste' }).click()
  await page.getByText(/dakar-1.*sans réponse/).waitFor()
  assert.deepEqual(await readTotals(), ['≥5', '≥4', '≥3', '≥2'])
  await page.emulateMedia({ colorScheme: 'dark' })
  await shot(page, 'today-cut-off', { fullPage: true })
  assert.deepEqual(await page.getByRole('row').last().getByRole('cell').allInnerTexts(), Array(4).fill('inconnu'))
  await accessible(page, 'the day by post, cut off')
  assert.deepEqual(wrong, [])
})
